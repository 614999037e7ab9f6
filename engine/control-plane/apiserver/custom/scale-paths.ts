// Follows kubernetes v1.36 apiextensions-apiserver/pkg/registry/customresource/validator.go ValidateScaleSpec and ValidateScaleStatus.
import type { KubernetesObject } from "../../../api/object.ts";
import { type FieldError, invalid } from "../registry/validation/field-error.ts";
import { INT32_MAX } from "../registry/validation/rules.ts";
import type { ScalePaths } from "./definition.ts";
import { isRecord } from "../../../foundations/formats/record.ts";

/** Validates the fields at the scale subresource's replica and selector paths. */
export function scaleErrors(object: KubernetesObject, scale: ScalePaths | undefined): readonly FieldError[] {
  return scale === undefined
    ? []
    : [...countErrors(object, scale.specReplicasPath), ...scaleStatusErrors(object, scale)];
}

export function scaleStatusErrors(object: KubernetesObject, scale: ScalePaths | undefined): readonly FieldError[] {
  if (scale === undefined) return [];
  const { statusReplicasPath, labelSelectorPath } = scale;
  const selector = labelSelectorPath === undefined ? undefined : accessProblem(object, labelSelectorPath, "string");
  return [
    ...countErrors(object, statusReplicasPath),
    ...(selector === undefined || labelSelectorPath === undefined ? [] : [invalid(labelSelectorPath, "", selector)]),
  ];
}

function countErrors(object: KubernetesObject, path: string): readonly FieldError[] {
  const problem = accessProblem(object, path, "int64");
  if (problem !== undefined) return [invalid(path, 0, problem)];
  const count = Number(nestedValue(object, namesIn(path)) ?? 0);
  if (count < 0) return [invalid(path, count, "should be a non-negative integer")];
  return count > INT32_MAX ? [invalid(path, count, `should be less than or equal to ${String(INT32_MAX)}`)] : [];
}

function namesIn(path: string): readonly string[] {
  return path.replace(/^\./, "").split(".");
}

function nestedValue(object: unknown, names: readonly string[]): unknown {
  return names.reduce<unknown>((value, name) => (isRecord(value) ? value[name] : undefined), object);
}

/** Source: apimachinery/pkg/apis/meta/v1/unstructured/helpers.go NestedFieldNoCopy and NestedInt64. */
function accessProblem(object: KubernetesObject, path: string, expected: "int64" | "string"): string | undefined {
  const names = namesIn(path);
  for (const [index] of names.entries()) {
    const parent = nestedValue(object, names.slice(0, index));
    if (parent === undefined) return undefined;
    if (!isRecord(parent)) {
      return `.${names.slice(0, index + 1).join(".")} accessor error: ${String(parent)} is of the type ${goType(parent)}, expected map[string]interface{}`;
    }
  }
  const value = nestedValue(object, names);
  if (value === undefined || goType(value) === expected) return undefined;
  return `.${names.join(".")} accessor error: ${String(value)} is of the type ${goType(value)}, expected ${expected}`;
}

function goType(value: unknown): string {
  if (value === null) return "<nil>";
  if (Array.isArray(value)) return "[]interface {}";
  if (typeof value === "number") return Number.isInteger(value) ? "int64" : "float64";
  if (typeof value === "boolean") return "bool";
  return typeof value === "object" ? "map[string]interface {}" : "string";
}
