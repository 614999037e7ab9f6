import ComponentTypes from "@theme-original/NavbarItem/ComponentTypes";
import { ProgressRing } from "@site/src/features/progress/progress-ring.tsx";

const types: typeof ComponentTypes = { ...ComponentTypes, "custom-progress": ProgressRing };

export default types;
