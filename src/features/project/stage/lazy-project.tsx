// The parts of the workbench that only a project needs. Other labs never load them.
import type { ComponentType } from "react";
import { lazyComponent } from "../../../ui/loading/lazy-component.tsx";
import type { ManageFilesProps } from "./manage-files.tsx";
import type { RewardProps } from "./reward.tsx";
import type { ScorecardProps } from "./scorecard.tsx";
import type { StageNoticeProps } from "./stage-notice.tsx";

export const LazyScorecard: ComponentType<ScorecardProps> = lazyComponent(
  async () => (await import("./scorecard.tsx")).Scorecard,
);

export const LazyReward: ComponentType<RewardProps> = lazyComponent(async () => (await import("./reward.tsx")).Reward);

export const LazyManageFiles: ComponentType<ManageFilesProps> = lazyComponent(
  async () => (await import("./manage-files.tsx")).ManageFiles,
);

export const LazyStageNotice: ComponentType<StageNoticeProps> = lazyComponent(
  async () => (await import("./stage-notice.tsx")).StageNotice,
);
