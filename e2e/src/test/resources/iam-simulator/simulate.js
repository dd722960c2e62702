// Reads one Simulation of @cloud-copilot/iam-simulate from each line, and answers with one line:
// {"decision": "Allowed" | "ImplicitlyDenied" | "ExplicitlyDenied", "ignoredContextKeys": [...]}, or {"error": ...}.
// The first argument is the node_modules folder.
const { createRequire } = require('node:module')
const { createInterface } = require('node:readline')
const { runSimulation } = createRequire(process.argv[2] + '/')('@cloud-copilot/iam-simulate')

async function answer(line) {
  const defaults = { identityPolicies: [], serviceControlPolicies: [], resourceControlPolicies: [] }
  const simulation = { ...defaults, ...JSON.parse(line) }
  simulation.request.contextVariables ??= {}
  const response = await runSimulation(simulation, {})
  return response.resultType === 'error'
    ? { error: response.errors }
    : { decision: response.overallResult, ignoredContextKeys: response.result?.ignoredContextKeys ?? [] }
}

async function main() {
  for await (const line of createInterface({ input: process.stdin })) {
    console.log(JSON.stringify(await answer(line).catch((e) => ({ error: String(e) }))))
  }
}

main()
