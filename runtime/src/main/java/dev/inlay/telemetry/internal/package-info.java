/** The telemetry of workflows. */
@NullMarked
package dev.inlay.telemetry.internal;

import org.jspecify.annotations.NullMarked;
