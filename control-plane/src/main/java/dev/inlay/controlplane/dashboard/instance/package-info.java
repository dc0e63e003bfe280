/** How the control plane finds and reaches the running applications. */
@NullMarked
package dev.inlay.controlplane.dashboard.instance;

import org.jspecify.annotations.NullMarked;
