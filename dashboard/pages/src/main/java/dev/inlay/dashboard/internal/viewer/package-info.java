/** Who uses the dashboard, and what they can reach. */
@NullMarked
package dev.inlay.dashboard.internal.viewer;

import org.jspecify.annotations.NullMarked;
