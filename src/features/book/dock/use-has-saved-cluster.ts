import { useEffect, useState } from "react";
import { openDatabase } from "../../../runtime/storage/database.ts";

const database = openDatabase();

/** Whether this browser has stored a cluster. Every chapter asks, so this avoids the code that reads one. */
export function useHasSavedCluster(id: string): boolean {
  const [found, setFound] = useState<string>();
  useEffect(() => {
    void isSaved(id).then((isFound) => setFound(isFound ? id : undefined));
  }, [id]);
  return found === id;
}

async function isSaved(id: string): Promise<boolean> {
  try {
    return `workbook.moment.${id}` in sessionStorage || (await database.keys()).includes(id);
  } catch {
    return false; // Storage is blocked.
  }
}
