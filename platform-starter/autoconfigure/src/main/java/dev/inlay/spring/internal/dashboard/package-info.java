/** What the dashboard needs from an application: its properties, and the routes that it calls. */
@NullMarked
package dev.inlay.spring.internal.dashboard;

import org.jspecify.annotations.NullMarked;
