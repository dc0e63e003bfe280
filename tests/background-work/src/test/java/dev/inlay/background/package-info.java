@NullMarked
package dev.inlay.background;

import org.jspecify.annotations.NullMarked;
