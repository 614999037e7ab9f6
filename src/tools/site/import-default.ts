/** The one function of tslib that the page needs, for `@docusaurus/utils-common`: the whole library would be 4 KB of every page. */
export function __importDefault(module: { readonly __esModule?: boolean }): object {
  return module.__esModule === true ? module : { default: module };
}
