// What tsc needs to check echo.js. Node's full types would clash with the browser's.

declare module "node:process" {
  export const stdin: AsyncIterable<Uint8Array>;
}

declare module "node:readline" {
  export function createInterface(options: { input: AsyncIterable<Uint8Array> }): {
    on(event: "line", listener: (line: string) => void): void;
  };
}
