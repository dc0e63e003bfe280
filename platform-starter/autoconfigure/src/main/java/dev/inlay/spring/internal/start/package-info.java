/** What runs before the application context exists: listeners, filters of auto-configurations, and checks of the class path. */
@NullMarked
package dev.inlay.spring.internal.start;

import org.jspecify.annotations.NullMarked;
