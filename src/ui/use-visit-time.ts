import { useEffect, useState } from "react";

const RETURNS = ["focus", "visibilitychange"];

/** When the reader last came to this tab, so that one that stays open overnight catches up. */
export function useVisitTime(): number {
  const [time, setTime] = useState(() => Date.now());
  useEffect(() => {
    const update = (): void => setTime(Date.now());
    for (const event of RETURNS) addEventListener(event, update);
    return () => RETURNS.forEach((event) => removeEventListener(event, update));
  }, []);
  return time;
}
