/** Builds a release: the CLI archive, the image, the chart, the SBOM and their checksums. */
package dev.holdpoint.devtools.dist;
