// Copies the manual's Node.js example to a file, so that ESLint and tsc can check it.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";

const example = /^```js\n(.*?)^```$/ms.exec(readFileSync("../../docs/jms/other-languages.md", "utf8"));
if (!example) {
  throw new Error("docs/jms/other-languages.md has no JavaScript example");
}
mkdirSync("target/manual", { recursive: true });
writeFileSync("target/manual/worker.mjs", example[1]);
