@NullMarked
package dev.inlay.spring.tierapi;

import org.jspecify.annotations.NullMarked;
