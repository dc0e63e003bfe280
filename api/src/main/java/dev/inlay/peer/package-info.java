/** The extension point for name resolution, and the failure of a call to another instance. */
@NullMarked
package dev.inlay.peer;

import org.jspecify.annotations.NullMarked;
