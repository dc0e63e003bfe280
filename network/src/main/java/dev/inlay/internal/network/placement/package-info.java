/** The client of the control plane's placement service. */
@NullMarked
package dev.inlay.internal.network.placement;

import org.jspecify.annotations.NullMarked;
