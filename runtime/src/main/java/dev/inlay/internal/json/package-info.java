/** The codecs for values, and what both generations of Jackson share. */
@NullMarked
package dev.inlay.internal.json;

import org.jspecify.annotations.NullMarked;
