@NullMarked
package dev.inlay.former;

import org.jspecify.annotations.NullMarked;
