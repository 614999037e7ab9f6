/** Whether a key belongs to an input method. Safari sends the one that ends a composition after `compositionend`, with only its code to tell. */
export function isComposing(event: { readonly isComposing: boolean; readonly keyCode: number }): boolean {
  return event.isComposing || event.keyCode === 229;
}
