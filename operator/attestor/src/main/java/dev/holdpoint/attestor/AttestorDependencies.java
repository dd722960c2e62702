package dev.holdpoint.attestor;

import dev.holdpoint.reconcile.context.ChangeBranch;
import dev.holdpoint.reconcile.context.RoundJudge;
import dev.holdpoint.reconcile.context.RoundReader;
import dev.holdpoint.reconcile.runs.RunReports;

/** The collaborators that the attestor's classes share. */
record AttestorDependencies(ChangeBranch branches, RoundReader rounds, RunReports reports, RoundJudge judge) {}
