/**
 * Failure analyzers, which describe why the application failed to start and what to do about it.
 */
@NullMarked
package dev.inlay.spring.internal.diagnostics;

import org.jspecify.annotations.NullMarked;
