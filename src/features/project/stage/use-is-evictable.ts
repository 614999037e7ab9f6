import { useEffect, useState } from "react";
import { isPersistent } from "../../../runtime/storage/persistence.ts";

/** Whether the browser has refused persistent storage. It is asked only once there is work to lose. */
export function useIsEvictable(hasWork: boolean): boolean {
  const [isRefused, setRefused] = useState(false);
  useEffect(() => {
    if (hasWork) void isPersistent().then((isGranted) => setRefused(!isGranted));
  }, [hasWork]);
  return hasWork && isRefused;
}
