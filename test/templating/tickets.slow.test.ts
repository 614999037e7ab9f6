import { testCauses } from "./test-causes.ts";

testCauses(2);
