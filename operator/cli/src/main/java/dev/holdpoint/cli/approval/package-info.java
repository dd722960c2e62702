/** Signs approvals, rejections and permissions as Git tags. */
package dev.holdpoint.cli.approval;
