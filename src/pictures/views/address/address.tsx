import { type ReactNode, useState } from "react";
import { detailViewsText } from "../../text/detail-views.ts";
import { Frame } from "../frame.tsx";
import type { ViewProps } from "../view-props.ts";
import { toDottedDecimal, factsOf, maskOf, networkOf, readAddress, type ParsedAddress } from "./facts.ts";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";
import "./address.css";

/** The bits, mask, range and purpose of an IPv4 address or CIDR block, as the reader types it. */
export function Address({ options, alt }: ViewProps<null>): ReactNode {
  const isLive = useIsHydrated();
  const [text, setText] = useState(options["value"] ?? "10.244.1.7/24");
  const [otherText, setOther] = useState(options["contains"] ?? "");
  const parsed = readAddress(text);
  // While the text is incomplete, the picture keeps the last address, so that nothing jumps.
  const [lastValid, setLastValid] = useState<ParsedAddress>(
    typeof parsed === "string" ? { address: 0, prefix: undefined } : parsed,
  );
  const { address, prefix } = lastValid;
  const type = (value: string): void => {
    const next = readAddress(value);
    setText(value);
    if (typeof next !== "string") setLastValid(next);
  };
  const other = readAddress(otherText);
  const otherError = otherText !== "" && typeof other === "string" ? other : "";
  return (
    <Frame className="address" alt={alt}>
      <div className="address-inputs">
        <Field label={detailViewsText.cidr()} value={text} isInvalid={typeof parsed === "string"} onType={type} />
        <label>
          {detailViewsText.prefix()}
          <input
            type="range"
            disabled={!isLive}
            min={0}
            max={32}
            value={prefix ?? 32}
            onChange={({ target }) => type(`${toDottedDecimal(address)}/${target.value}`)}
          />
        </label>
        <Field
          label={detailViewsText.another()}
          value={otherText}
          isInvalid={otherText !== "" && typeof other === "string"}
          onType={setOther}
        />
      </div>
      <p className="address-problem" role="status">
        {typeof parsed === "string" ? parsed : otherError}
      </p>
      <Bits label={detailViewsText.address()} value={address} prefix={prefix} />
      {prefix === undefined ? null : (
        <>
          <Bits label={detailViewsText.mask()} value={maskOf(prefix)} prefix={prefix} />
          <p className="view-legend">
            <span data-tone="act">{detailViewsText.networkBits({ count: prefix })}</span>{" "}
            <span data-tone="plain">{detailViewsText.hostBits({ count: 32 - prefix })}</span>
          </p>
        </>
      )}
      {typeof other === "string" ? null : <Containment block={lastValid} address={other.address} />}
      <dl className="address-facts" aria-live="polite">
        {factsOf(lastValid).map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </Frame>
  );
}

interface FieldProps {
  readonly label: string;
  readonly value: string;
  readonly isInvalid: boolean;
  readonly onType: (value: string) => void;
}

function Field({ label, value, isInvalid, onType }: FieldProps): ReactNode {
  const isLive = useIsHydrated();
  return (
    <label>
      {label}
      <input
        type="text"
        value={value}
        maxLength={24}
        disabled={!isLive}
        aria-invalid={isInvalid}
        spellCheck={false}
        autoComplete="off"
        onChange={({ target }) => onType(target.value)}
      />
    </label>
  );
}

function Containment({
  block: { address: blockAddress, prefix = 32 },
  address,
}: {
  readonly block: ParsedAddress;
  readonly address: number;
}): ReactNode {
  const isInside = networkOf(blockAddress, prefix) === networkOf(address, prefix);
  const cidr = `${toDottedDecimal(networkOf(blockAddress, prefix))}/${prefix}`;
  return (
    <>
      <Bits label={detailViewsText.other()} value={address} prefix={prefix} against={blockAddress} />
      <p className="address-verdict" data-tone={isInside ? "good" : "bad"} role="status">
        {isInside
          ? detailViewsText.inside({ address: toDottedDecimal(address), cidr, count: prefix })
          : detailViewsText.outside({
              address: toDottedDecimal(address),
              cidr,
              bit: Math.clz32(blockAddress ^ address) + 1,
            })}
      </p>
    </>
  );
}

interface BitsProps {
  readonly label: string;
  readonly value: number;
  readonly prefix: number | undefined;
  /** Network bits that differ from this address are marked. */
  readonly against?: number;
}

function Bits({ label, value, prefix = 0, against = value }: BitsProps): ReactNode {
  const bits = value.toString(2).padStart(32, "0");
  const otherBits = against.toString(2).padStart(32, "0");
  const octets = [0, 8, 16, 24].map((start) => bits.slice(start, start + 8));
  const toneOf = (position: number): string => {
    if (position >= prefix) return "plain";
    return bits[position] === otherBits[position] ? "act" : "bad";
  };
  return (
    <div
      className="address-bits"
      role="img"
      aria-label={detailViewsText.binary({ label, address: toDottedDecimal(value), bits: octets.join(" ") })}
    >
      <span className="view-note">{label}</span>
      {octets.map((octet, index) => (
        <div key={index}>
          <strong>{Number.parseInt(octet, 2)}</strong>
          {octet.split("").map((bit, position) => (
            <span key={position} data-tone={toneOf(index * 8 + position)}>
              {bit}
            </span>
          ))}
        </div>
      ))}
    </div>
  );
}
