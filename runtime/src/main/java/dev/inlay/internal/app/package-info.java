/**
 * Calls the application that this runtime serves, and checks its health.
 */
@NullMarked
package dev.inlay.internal.app;

import org.jspecify.annotations.NullMarked;
