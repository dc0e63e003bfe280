/** The manifests of the running applications, without their secrets. */
@NullMarked
package dev.inlay.dashboard.internal.manifest;

import org.jspecify.annotations.NullMarked;
