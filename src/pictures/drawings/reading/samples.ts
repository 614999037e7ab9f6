// Turns a recording into a series of worlds, and those into spans of time. Times count from the start of the run.
import { exec, podActivities, type PodActivity, trace, type TraceLine, type World } from "@workbook/engine";
import type { RecordedRun } from "../contract.ts";
import type { Span } from "../sketch/model.ts";
import { worldsAt } from "./scenes.ts";

export interface ValueSpan<Value> extends Span {
  readonly value: Value;
}

export interface Sample {
  readonly at: number;
  readonly world: World;
  readonly pods: readonly PodActivity[];
}

export interface SampledRun {
  /** The world's clock at the start of the run. */
  readonly origin: number;
  readonly length: number;
  readonly lines: readonly TraceLine[];
  readonly samples: readonly Sample[];
}

/** The shortest period of a probe. */
const STEP_MILLIS_MAX = 1000;
const STEPS_MIN = 100;

/** Takes a sample at each line of the trace, and at regular steps for the changes that leave no line. */
export function sampleRun(run: RecordedRun, stepsMin: number = STEPS_MIN): SampledRun {
  const { start, execution } = run;
  const origin = start.simulation.now;
  const length = execution.world.simulation.now - origin;
  const lines = trace(execution.world, start.simulation.trace?.line.id).map((line) => ({
    ...line,
    at: line.at - origin,
  }));
  const step = Math.min(STEP_MILLIS_MAX, Math.floor(length / stepsMin) + 1);
  const steps = Array.from({ length: Math.ceil(length / step) }, (_, index) => index * step);
  const times = [...new Set([...steps, ...lines.map(({ at }) => at), length])].toSorted((a, b) => a - b);
  const samples = worldsAt(run, times).map(({ at, world }) => ({ at, world, pods: podActivities(world) }));
  return { origin, length, lines, samples };
}

/** Takes samples only at regular steps, which is cheaper for a run with much traffic. It has no lines of the trace. */
export function sampleEvery(run: RecordedRun, stepMillis: number): SampledRun {
  const origin = run.start.simulation.now;
  const length = run.execution.world.simulation.now - origin;
  const times = Array.from({ length: Math.ceil(length / stepMillis) }, (_, index) => index * stepMillis);
  const samples = worldsAt(run, times).map(({ at, world }) => ({ at, world, pods: podActivities(world) }));
  return { origin, length, lines: [], samples };
}

/** The same run, with its times counted from one of them. */
export function countFrom({ origin, length, lines, samples }: SampledRun, zero: number): SampledRun {
  return {
    origin: origin + zero,
    length: length - zero,
    lines: lines.map((line) => ({ ...line, at: line.at - zero })),
    samples: samples.map((sample) => ({ ...sample, at: sample.at - zero })),
  };
}

/** The spans in which `read` keeps its value, except where that is `undefined` or `false`. */
export function spansOf<Value>(
  { samples, length }: SampledRun,
  read: (sample: Sample) => Value | false | undefined,
): readonly ValueSpan<Value>[] {
  const changes = samples
    .map((sample) => ({ from: sample.at, value: read(sample) }))
    .filter(({ value }, index, all) => value !== all[index - 1]?.value);
  return changes.flatMap(({ from, value }, index) =>
    value === undefined || value === false ? [] : [{ from, to: changes[index + 1]?.from ?? length, value }],
  );
}

/**
 * A command's output over time. Commands are slow, so this bisects each of the run's equal `parts`, and assumes that no
 * earlier output returns within one.
 */
export function outputsOf(run: SampledRun, command: string, parts: number = 1): readonly ValueSpan<string>[] {
  const outputs = new Map<Sample, string>();
  const outputAt = (sample: Sample | undefined): string | undefined => {
    if (sample !== undefined && !outputs.has(sample)) outputs.set(sample, exec(sample.world, command).stdout.trim());
    return sample && outputs.get(sample);
  };
  const search = (low: number, high: number): void => {
    if (outputAt(run.samples[low]) === outputAt(run.samples[high]) || high - low < 2) return;
    const middle = Math.floor((low + high) / 2);
    search(low, middle);
    search(middle, high);
  };
  const boundaryOf = (part: number): number => Math.round((part * (run.samples.length - 1)) / parts);
  for (let part = 0; part < parts; part++) search(boundaryOf(part), boundaryOf(part + 1));
  return spansOf({ ...run, samples: run.samples.filter((sample) => Boolean(outputs.get(sample))) }, outputAt);
}

export function secondsOf(millis: number | undefined): number | "never" {
  return millis === undefined ? "never" : Math.round(millis / 1000);
}
