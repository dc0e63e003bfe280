@NullMarked
package dev.inlay.spring.cluster;

import org.jspecify.annotations.NullMarked;
