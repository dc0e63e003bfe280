/** The dashboard on one machine, and who may use it there. */
@NullMarked
package dev.inlay.controlplane.dashboard.viewer;

import org.jspecify.annotations.NullMarked;
