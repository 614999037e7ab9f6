// After kubernetes v1.36 pkg/apis/core/validation/validation.go validateWindowsSecurityContextOptions, validateWindowsHostProcessPod.
import type * as api from "../../../../api/generated/types.ts";
import { dnsSubdomainProblems } from "../../../../api/names.ts";
import { utf8 } from "../../../../foundations/formats/encoding/utf8.ts";
import type { Decoded } from "../decoding/decoded.ts";
import { invalid } from "../validation/field-error.ts";
import { type Errors, addInvalidErrors } from "../validation/rules.ts";
import { containersOf, type PodSpecScope } from "./scope.ts";

type Options = Decoded<api.WindowsSecurityContextOptions>;

const CREDENTIAL_KIB_MAX = 64;

export function validateWindows(options: Options | undefined, path: string, errors: Errors): void {
  const { gmsaCredentialSpecName: name, gmsaCredentialSpec: credential, runAsUserName: user } = options ?? {};
  if (name !== undefined) addInvalidErrors(dnsSubdomainProblems(name), name, `${path}.gmsaCredentialSpecName`, errors);
  const at = `${path}.gmsaCredentialSpec`;
  if (credential === "") errors.push(invalid(at, credential, "gmsaCredentialSpec cannot be an empty string"));
  else if (credential !== undefined && utf8(credential).length > CREDENTIAL_KIB_MAX * 1024) {
    errors.push(invalid(at, credential, `gmsaCredentialSpec size must be under ${CREDENTIAL_KIB_MAX} KiB`));
  }
  if (user !== undefined) addInvalidErrors(accountProblems(user), user, `${path}.runAsUserName`, errors);
}

/** `DOMAIN\user`, or the user alone. */
function accountProblems(account: string): readonly string[] {
  if (account === "") return ["runAsUserName cannot be an empty string"];
  if (controlCharacter.test(account)) return ["runAsUserName cannot contain control characters"];
  const parts = account.split("\\");
  if (parts.length > 2) return ["runAsUserName cannot contain more than one backslash"];
  const [domain, user = ""] = parts.length === 2 ? parts : [undefined, account];
  return [...(domain === undefined ? [] : domainProblems(domain)), ...userProblems(user)];
}

const controlCharacter = /\p{Cc}/u;

/** Source: maxRunAsUserNameDomainLength, maxRunAsUserNameUserLength. */
const DOMAIN_LENGTH_LIMIT = 256;
const USER_LENGTH_MAX = 104;

const netBiosName = /^[^\\/:*?"<>|.][^\\/:*?"<>|]{0,14}$/;
const dnsName = /^[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?(?:\.[a-zA-Z0-9](?:[a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?)*$/;

function domainProblems(domain: string): readonly string[] {
  const isValid = netBiosName.test(domain) || dnsName.test(domain);
  return [
    ...(domain.length >= DOMAIN_LENGTH_LIMIT
      ? [`runAsUserName's Domain length must be under ${DOMAIN_LENGTH_LIMIT} characters`]
      : []),
    ...(isValid ? [] : ["runAsUserName's Domain doesn't match the NetBios nor the DNS format"]),
  ];
}

function userProblems(user: string): readonly string[] {
  const problems: string[] = [];
  if (user === "") problems.push("runAsUserName's User cannot be empty");
  else if (user.length > USER_LENGTH_MAX)
    problems.push(`runAsUserName's User length must not be longer than ${USER_LENGTH_MAX} characters`);
  if (/^[. ]+$/.test(user)) problems.push("runAsUserName's User cannot contain only periods or spaces");
  if (/["/\\:;|=,+*?<>@[\]]/.test(user))
    problems.push("runAsUserName's User cannot contain the following characters: \"/\\:;|=,+*?<>@[]");
  return problems;
}

/** Either all containers are HostProcess containers or none is, and they require `hostNetwork`. */
export function validateHostProcesses(scope: PodSpecScope): void {
  const { spec, path, errors } = scope;
  const podSetting = spec.securityContext?.windowsOptions?.hostProcess;
  const containers = containersOf(scope);
  let count = 0;
  for (const [containerPath, { securityContext }] of containers) {
    const containerSetting = securityContext?.windowsOptions?.hostProcess;
    if (podSetting !== undefined && containerSetting !== undefined && containerSetting !== podSetting) {
      const detail = `pod hostProcess value must be identical if both are specified, was ${String(podSetting)}`;
      errors.push(invalid(`${containerPath}.securityContext.windowsOptions.hostProcess`, containerSetting, detail));
    }
    if (containerSetting ?? podSetting) count++;
  }
  if (count === 0) return;
  if (count !== containers.length) {
    const detail = "If pod contains any hostProcess containers then all containers must be HostProcess containers";
    errors.push(invalid(path, "", detail));
  }
  if (spec.hostNetwork !== true) {
    const detail = "hostNetwork must be true if pod contains any hostProcess containers";
    errors.push(invalid(`${path}.hostNetwork`, false, detail));
  }
}
