/** Access control for calls from other applications. Free of I/O. */
@NullMarked
package dev.inlay.internal.access;

import org.jspecify.annotations.NullMarked;
