package dev.inlay.spring.internal.serving;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.catalina.Globals;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.async.DeferredResult;

/** Uses what a servlet application can use of its connection. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@RestController
class ServletApplication {

    /** What a test lets the application do. */
    interface Script {
        void run(HttpServletRequest request, HttpServletResponse response) throws Exception;
    }

    volatile Script script = (request, response) -> {};

    @RequestMapping("/script")
    void script(HttpServletRequest request, HttpServletResponse response) throws Exception {
        script.run(request, response);
    }

    @RequestMapping("/view/**")
    String view(HttpServletRequest request) throws IOException {
        return Arrays.asList(
                        request.getMethod(),
                        request.getRequestURL(),
                        request.getQueryString(),
                        request.getParameter("a"),
                        request.getProtocol(),
                        request.isSecure(),
                        request.getRemoteAddr(),
                        request.getRemoteHost(),
                        request.getRemotePort() > 0,
                        request.getLocalAddr(),
                        request.getLocalName(),
                        request.getLocalPort(),
                        request.getServletConnection().getProtocol(),
                        request.getAttribute(Globals.SENDFILE_SUPPORTED_ATTR),
                        Thread.currentThread().getName().replaceAll("\\d+$", ""),
                        Thread.currentThread().getContextClassLoader(),
                        Collections.list(request.getHeaderNames()).stream()
                                .map(name -> List.of(name, Collections.list(request.getHeaders(name))))
                                .toList(),
                        Arrays.hashCode(request.getInputStream().readAllBytes()))
                .toString();
    }

    @RequestMapping("/large")
    String large() {
        return "0123456789".repeat(50_000);
    }

    @RequestMapping("/failure")
    void failure() {
        throw new IllegalStateException("on purpose");
    }

    @RequestMapping("/later")
    Callable<String> later() {
        return this::large;
    }

    @RequestMapping("/never")
    DeferredResult<String> never() {
        return new DeferredResult<>(1L, "timed out");
    }

    @RequestMapping("/file")
    void file(@RequestParam("name") String name, HttpServletRequest request, HttpServletResponse response) {
        response.setContentLength(200_000);
        request.setAttribute(Globals.SENDFILE_FILENAME_ATTR, name);
        request.setAttribute(Globals.SENDFILE_FILE_START_ATTR, 7L);
        request.setAttribute(Globals.SENDFILE_FILE_END_ATTR, 200_007L);
    }

    /** Returns the body by the non-blocking API. */
    @RequestMapping("/echo")
    void echo(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Echo echo = new Echo(request.startAsync(), request.getInputStream(), response.getOutputStream());
        response.getOutputStream().setWriteListener(echo);
        request.getInputStream().setReadListener(echo);
    }

    private record Echo(AsyncContext async, ServletInputStream in, ServletOutputStream out)
            implements ReadListener, WriteListener {

        @Override
        public void onDataAvailable() throws IOException {
            byte[] buffer = new byte[5000];
            while (out.isReady() && !in.isFinished() && in.isReady()) {
                out.write(buffer, 0, Math.max(0, in.read(buffer)));
            }
        }

        @Override
        public void onWritePossible() throws IOException {
            onDataAvailable();
        }

        @Override
        public void onAllDataRead() {
            async.complete();
        }

        @Override
        public void onError(Throwable error) {
            async.complete();
        }
    }
}
