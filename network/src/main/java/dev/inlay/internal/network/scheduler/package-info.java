/** The client of the control plane's scheduler. */
@NullMarked
package dev.inlay.internal.network.scheduler;

import org.jspecify.annotations.NullMarked;
