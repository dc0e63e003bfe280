/**
 * The only source of time; all other classes get it injected.
 */
@NullMarked
package dev.inlay.time;

import org.jspecify.annotations.NullMarked;
