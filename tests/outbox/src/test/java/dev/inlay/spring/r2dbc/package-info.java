@NullMarked
package dev.inlay.spring.r2dbc;

import org.jspecify.annotations.NullMarked;
