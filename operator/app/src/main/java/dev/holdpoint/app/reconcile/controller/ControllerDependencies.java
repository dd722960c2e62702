package dev.holdpoint.app.reconcile.controller;

import dev.holdpoint.app.reconcile.runs.RunReports;
import dev.holdpoint.app.reconcile.scene.ChangeBranch;
import dev.holdpoint.app.reconcile.scene.RoundReader;
import dev.holdpoint.core.approval.SshSigner;

/** What the parts of the controller share. */
record ControllerDependencies(
        ChangeBranch branches,
        RoundReader rounds,
        RunReports book,
        StackQueue neighbours,
        Successions successions,
        SshSigner operator) {}
