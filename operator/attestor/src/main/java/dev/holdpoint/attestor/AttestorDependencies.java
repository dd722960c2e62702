package dev.holdpoint.attestor;

import dev.holdpoint.reconcile.branch.ChangeBranch;
import dev.holdpoint.reconcile.round.RoundJudge;
import dev.holdpoint.reconcile.round.RoundReader;
import dev.holdpoint.reconcile.runs.RunReports;

/** The collaborators that the attestor's classes share. */
record AttestorDependencies(
        ChangeBranch branches, RoundReader rounds, RunReports reports, RoundJudge judge, StopRequests stops) {}
