import ComponentTypes from "@theme-original/NavbarItem/ComponentTypes";
import { ProgressLink } from "@site/src/features/progress/progress-link.tsx";

const types: typeof ComponentTypes = { ...ComponentTypes, "custom-progress": ProgressLink };

export default types;
