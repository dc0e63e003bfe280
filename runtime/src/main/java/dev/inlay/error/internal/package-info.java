/** What the runtime may do with its exceptions, and applications may not. No API. */
@NullMarked
package dev.inlay.error.internal;

import org.jspecify.annotations.NullMarked;
