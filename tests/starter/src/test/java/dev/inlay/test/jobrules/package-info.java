@NullMarked
package dev.inlay.test.jobrules;

import org.jspecify.annotations.NullMarked;
