/** The admission policies. The manifests, the chart and {@code holdpoint policies} are generated from this package. */
package dev.holdpoint.admission.policy;
