// Every option of the GNU programs that are simulated, from the help and the getopt tables of coreutils 9.1, diffutils 3.8, findutils 4.9, grep 3.8, gzip 1.12 and sed 4.9.
// cspell:disable
import type { Grammar } from "../../formats/grammar.ts";

/** By program. `d|decode` lists the names of one option, `=` marks a required value and `?` an optional one. */
export const GNU_OPTIONS: Readonly<Record<string, Grammar>> = {
  base64: "d|decode i|ignore-garbage w|wrap=",
  basename: "a|multiple s|suffix= z|zero",
  cat: `A|show-all b|number-nonblank e E|show-ends n|number s|squeeze-blank t T|show-tabs u v|show-nonprinting`,
  chmod: `c|changes f|silent|quiet v|verbose no-preserve-root preserve-root reference= R|recursive a? g? o? r? s? t? u? w? x? X?`,
  cp: `a|archive attributes-only backup? b copy-contents d f|force i|interactive H l|link L|dereference n|no-clobber P|no-dereference p preserve? no-preserve= parents
    R|r|recursive reflink? remove-destination sparse= strip-trailing-slashes s|symbolic-link S|suffix= t|target-directory= T|no-target-directory u|update v|verbose
    x|one-file-system Z context?`,
  cut: `b|bytes= c|characters= d|delimiter= f|fields= n complement s|only-delimited output-delimiter= z|zero-terminated M`,
  df: `a|all B|block-size= h|human-readable H|si i|inodes k l|local m no-sync output? P|portability sync total t|type= T|print-type x|exclude-type= v`,
  diff: `normal q|brief s|report-identical-files c C= context? u|unified? U= e|ed n|rcs y|side-by-side W|width= left-column suppress-common-lines p|show-c-function
    F|show-function-line= label= t|expand-tabs T|initial-tab tabsize= suppress-blank-empty l|paginate r|recursive no-dereference N|new-file unidirectional-new-file
    ignore-file-name-case no-ignore-file-name-case x|exclude= X|exclude-from= S|starting-file= from-file= to-file= i|ignore-case E|ignore-tab-expansion
    Z|ignore-trailing-space b|ignore-space-change w|ignore-all-space B|ignore-blank-lines I|ignore-matching-lines= a|text strip-trailing-cr D|ifdef= line-format= d|minimal
    horizon-lines= speed-large-files color? palette= v|version binary? changed-group-format? forward-ed? inhibit-hunk-merge? new-group-format? new-line-format?
    old-group-format? old-line-format? sdiff-merge-assist? unchanged-group-format? unchanged-line-format? f? h? H? L? P?`,
  dirname: "z|zero",
  du: `0|null a|all apparent-size B|block-size= b|bytes c|total D|dereference-args d|max-depth= files0-from= H h|human-readable inodes k L|dereference l|count-links m
    P|no-dereference S|separate-dirs si s|summarize t|threshold= time? time-style= X|exclude-from= exclude= x|one-file-system`,
  grep: `E|extended-regexp F|fixed-strings G|basic-regexp P|perl-regexp e|regexp= f|file= i|ignore-case no-ignore-case w|word-regexp x|line-regexp z|null-data s|no-messages
    v|invert-match V|version m|max-count= b|byte-offset n|line-number line-buffered H|with-filename h|no-filename label= o|only-matching q|quiet|silent binary-files= a|text I
    d|directories= D|devices= r|recursive R|dereference-recursive include= exclude= exclude-from= exclude-dir= L|files-without-match l|files-with-matches c|count
    T|initial-tab Z|null B|before-context= A|after-context= C|context= group-separator= no-group-separator color? colour? U|binary fixed-regexp? unix-byte-offsets? u? y? X?`,
  gzip: `a|ascii b|bits= c|stdout|to-stdout d|decompress|uncompress f|force h H k|keep l|list L|license m M n|no-name N|name q|quiet|silent r|recursive rsyncable
    S|suffix= synchronous t|test v|verbose V Z|lzw 1|fast 9|best`,
  head: "c|bytes= n|lines= q|quiet|silent v|verbose z|zero-terminated",
  ln: `backup? b d|F|directory f|force i|interactive L|logical n|no-dereference P|physical r|relative s|symbolic S|suffix= t|target-directory= T|no-target-directory v|verbose`,
  ls: `a|all A|almost-all author b|escape block-size= B|ignore-backups c C color? d|directory D|dired f F|classify? file-type format= full-time g group-directories-first
    G|no-group h|human-readable si H|dereference-command-line dereference-command-line-symlink-to-dir hide= hyperlink? indicator-style= i|inode I|ignore= k|kibibytes l
    L|dereference m n|numeric-uid-gid N|literal o p q|hide-control-chars show-control-chars Q|quote-name quoting-style= r|reverse R|recursive s|size S sort= time= time-style=
    t T|tabsize= u U v w|width= x X Z|context zero 1`,
  mkdir: "m|mode= p|parents v|verbose Z context?",
  mktemp: "d|directory u|dry-run q|quiet suffix= p= tmpdir? t V?",
  mv: `backup? b f|force i|interactive n|no-clobber strip-trailing-slashes S|suffix= t|target-directory= T|no-target-directory u|update v|verbose Z|context`,
  paste: "d|delimiters= s|serial z|zero-terminated",
  readlink: `f|canonicalize e|canonicalize-existing m|canonicalize-missing n|no-newline q|quiet s|silent v|verbose z|zero`,
  realpath: `e|canonicalize-existing m|canonicalize-missing L|logical P|physical q|quiet relative-to= relative-base= s|strip|no-symlinks z|zero`,
  rm: `f|force i I interactive? one-file-system no-preserve-root preserve-root? r|R|recursive d|dir v|verbose`,
  rmdir: "ignore-fail-on-non-empty p|parents v|verbose",
  sed: `n|quiet|silent debug e|expression= f|file= follow-symlinks i|in-place? l|line-length= posix E|r|regexp-extended s|separate sandbox u|unbuffered z|null-data binary?
    zero-terminated? b`,
  seq: "f|format= s|separator= w|equal-width",
  sha256sum: "b|binary c|check tag t|text z|zero ignore-missing quiet status strict w|warn",
  sha512sum: "b|binary c|check tag t|text z|zero ignore-missing quiet status strict w|warn",
  sort: `b|ignore-leading-blanks d|dictionary-order f|ignore-case g|general-numeric-sort i|ignore-nonprinting M|month-sort h|human-numeric-sort n|numeric-sort R|random-sort
    random-source= r|reverse sort= V|version-sort batch-size= c|check? C compress-program= debug files0-from= k|key= m|merge o|output= s|stable S|buffer-size=
    t|field-separator= T|temporary-directory= parallel= u|unique z|zero-terminated y?`,
  stat: "L|dereference f|file-system cached= c|format= printf= t|terse",
  tac: "b|before r|regex s|separator=",
  tail: `c|bytes= f|follow? F n|lines= max-unchanged-stats= pid= q|quiet|silent retry s|sleep-interval= v|verbose z|zero-terminated`,
  tee: "a|append i|ignore-interrupts p output-error?",
  touch: "a c|no-create d|date= f h|no-dereference m r|reference= t= time=",
  truncate: "c|no-create o|io-blocks r|reference= s|size=",
  tr: "c|C|complement d|delete s|squeeze-repeats t|truncate-set1 A",
  uname:
    "a|all s|kernel-name n|nodename r|kernel-release v|kernel-version m|machine p|processor i|hardware-platform o|operating-system",
  uniq: `c|count d|repeated D all-repeated? f|skip-fields= group? i|ignore-case s|skip-chars= u|unique z|zero-terminated w|check-chars=`,
  wc: "c|bytes m|chars l|lines files0-from= L|max-line-length w|words debug?",
  xargs: `0|null a|arg-file= d|delimiter= E= e|eof? I= i|replace? L|max-lines= l? n|max-args= o|open-tty P|max-procs= p|interactive process-slot-var= r|no-run-if-empty s|max-chars=
    show-limits t|verbose x|exit`,
};
