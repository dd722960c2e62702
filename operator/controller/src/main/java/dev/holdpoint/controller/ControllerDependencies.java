package dev.holdpoint.controller;

import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.reconcile.context.ChangeBranch;
import dev.holdpoint.reconcile.context.RoundReader;
import dev.holdpoint.reconcile.runs.RunReports;

/** What the parts of the controller share. */
record ControllerDependencies(
        ChangeBranch branches,
        RoundReader rounds,
        RunReports reports,
        StackQueue neighbours,
        Successions successions,
        SshSigner operator) {}
