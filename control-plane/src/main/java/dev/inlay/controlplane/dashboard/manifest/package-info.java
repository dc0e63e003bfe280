/** Reads the manifests of the applications on one machine. */
@NullMarked
package dev.inlay.controlplane.dashboard.manifest;

import org.jspecify.annotations.NullMarked;
