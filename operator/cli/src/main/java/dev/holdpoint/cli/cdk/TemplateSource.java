package dev.holdpoint.cli.cdk;

/** How the configuration gives a template to CloudFormation. */
enum TemplateSource {
    /** For a template of up to 51,200 bytes. */
    BODY,
    /** For creating a stack with a large template, since the provider would send a body too. */
    URL,
    /** For updating it. The provider sends only the URL; without the body, plans would miss a rollback or an update by hand. */
    BOTH
}
