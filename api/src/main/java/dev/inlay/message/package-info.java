/**
 * Requests and responses between callers, instances and applications, with their headers and bodies.
 */
@NullMarked
package dev.inlay.message;

import org.jspecify.annotations.NullMarked;
