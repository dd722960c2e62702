package dev.holdpoint.controller;

import dev.holdpoint.core.approval.SshSigner;
import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.round.RoundReader;
import dev.holdpoint.reconcile.runs.RunReports;

/** The collaborators that the controller's classes share. */
record ControllerDependencies(
        ChangeBranch branches,
        RejectedPushes pushes,
        TakeInPullRequests takeIns,
        RoundReader rounds,
        RunReports reports,
        StackQueue stackQueue,
        Successions successions,
        PlanTurns turns,
        SshSigner operator) {}
