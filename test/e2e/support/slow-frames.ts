/**
 * Runs in the page, and slows its animation loops to ten frames per second, as on a slow machine. Otherwise a test that waits for simulated
 * time occupies a core with drawing. Only a function that requests itself again is delayed.
 */
export function slowFrames(): void {
  const request = requestAnimationFrame;
  const cancel = cancelAnimationFrame;
  const delayed = new Map<number, () => void>();
  let running: FrameRequestCallback | undefined;
  let lastId = 0;
  window.requestAnimationFrame = (callback) => {
    const run = (time: number): void => {
      running = callback;
      callback(time);
      running = undefined;
    };
    if (callback !== running) return request(run);
    const id = --lastId;
    const timer = setTimeout(() => {
      const frame = request((time) => {
        delayed.delete(id);
        run(time);
      });
      delayed.set(id, () => cancel(frame));
    }, 85);
    delayed.set(id, () => clearTimeout(timer));
    return id;
  };
  window.cancelAnimationFrame = (id) => (id < 0 ? delayed.get(id)?.() : cancel(id));
}
