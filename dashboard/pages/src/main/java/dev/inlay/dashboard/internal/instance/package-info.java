/** The running applications, and what their runtimes say about themselves. */
@NullMarked
package dev.inlay.dashboard.internal.instance;

import org.jspecify.annotations.NullMarked;
