/** The failure of a call that got no response. */
@NullMarked
package dev.inlay.app;

import org.jspecify.annotations.NullMarked;
