/**
 * Ties the lifecycle of the runtime to that of the application context. This is the only package that blocks, on the
 * main thread.
 */
@NullMarked
package dev.inlay.spring.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
