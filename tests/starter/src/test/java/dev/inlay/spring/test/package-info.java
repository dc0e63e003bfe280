@NullMarked
package dev.inlay.spring.test;

import org.jspecify.annotations.NullMarked;
