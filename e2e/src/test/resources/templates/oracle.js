// Writes one JSON line per resource type: two templates, and the impact that CDK's diff gives each logical id.
// Each property is edited in a resource of its own. Further resources are removed, retained, added and referred to.
const fs = require("node:fs");
const { diffResource } = require("@aws-cdk/cloudformation-diff/lib/diff");
const { fullDiff } = require("@aws-cdk/cloudformation-diff");
const { loadAwsServiceSpecSync } = require("@aws-cdk/aws-service-spec");

// fullDiff also parses policies and ingress rules, and fails on these placeholder values.
function eachAlone(before, after) {
  return Object.keys(before.Resources).map((id) => [id, diffResource(before.Resources[id], after.Resources[id])]);
}

function together(before, after) {
  return Object.entries(fullDiff(before, after).resources.changes);
}

function line(type, compare, resources) {
  const [before, after] = ["a", "b"].map((value) => JSON.stringify({ Resources: resources(value) }));
  const impacts = compare(JSON.parse(before), JSON.parse(after)).map(([id, change]) => [id, change.changeImpact]);
  return JSON.stringify({ type, before, after, impacts: Object.fromEntries(impacts) });
}

const lines = loadAwsServiceSpecSync()
  .all("resource")
  .map(({ cloudFormationType: Type, properties }) => {
    const names = Object.keys(properties).filter((name) => /^[A-Za-z0-9]+$/.test(name));
    return line(Type, eachAlone, (value) =>
      Object.fromEntries(names.map((name) => [name, { Type, Properties: { [name]: value } }])));
  });

const Type = "AWS::SQS::Queue";
lines.push(
  line(Type, together, (value) => ({
    [`Renamed${value}`]: { Type },
    [`Retained${value}`]: { Type, DeletionPolicy: "Retain" },
    First: { Type, Properties: { QueueName: value } },
    Second: { Type, Properties: { QueueName: { "Fn::GetAtt": ["First", "QueueName"] } } },
  })),
);
fs.writeFileSync(process.argv[2], lines.join("\n"));
