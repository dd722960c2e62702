package dev.holdpoint.app.reconcile.attestor;

import dev.holdpoint.app.reconcile.runs.RunReports;
import dev.holdpoint.app.reconcile.scene.ChangeBranch;
import dev.holdpoint.app.reconcile.scene.RoundJudge;
import dev.holdpoint.app.reconcile.scene.RoundReader;

/** What the parts of the attestor share. */
record AttestorDependencies(ChangeBranch branches, RoundReader rounds, RunReports book, RoundJudge judge) {}
