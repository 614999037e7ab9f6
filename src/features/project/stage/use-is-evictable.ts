import { useEffect, useState } from "react";
import { requestPersistence } from "../../../runtime/storage/persistence.ts";

/** Whether the browser has refused persistent storage. It is asked only once there is work to lose. */
export function useIsEvictable(hasWork: boolean): boolean {
  const [isRefused, setRefused] = useState(false);
  useEffect(() => {
    if (hasWork) void Promise.resolve(requestPersistence()).then((isGranted) => setRefused(isGranted !== true));
  }, [hasWork]);
  return hasWork && isRefused;
}
