// Recognizes the reports that the commands have written: one for programs by its form, and any other by its checksum.
import { isUnedited } from "./checksums.ts";

const FOR_PROGRAMS: Readonly<Record<string, RegExp>> = {
  json: /^\{\s*"schema": ?"workbook\.(?:grade|drill)\/v1"/,
  sarif: /^\{[^]{0,600}"driver": ?\{\s*"name": ?"workbook"/,
  junit: /^<\?xml.*\n<testsuites>\n(?:<\/testsuites>| {2}<testsuite id="0" package=".*" hostname="localhost" )/,
  github: /^(?:::.*\n)*::notice title=workbook(?: drill)?::.*\n$/,
};

/** Whether the text of this file is a report without anybody's edits. */
export function isOwnReport(file: string, text: string): boolean {
  return isReportForPrograms(text) || isUnedited(file, text);
}

/** Only programs read such a report, so nobody edits it, and it needs no checksum. */
export function isReportForPrograms(text: string): boolean {
  return Object.values(FOR_PROGRAMS).some((form) => form.test(text));
}
