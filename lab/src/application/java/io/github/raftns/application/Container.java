package io.github.raftns.application;

import java.io.File;
import java.lang.ref.WeakReference;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs {@link OneSend} in a class loader of its own, as a servlet container runs a web application. It ends when that
 * loader has been garbage-collected.
 */
public final class Container {
    private Container() {}

    public static void main(String[] arguments) throws Exception {
        Report.endWithParent();
        WeakReference<ClassLoader> loader = deployAndUndeploy(arguments);
        while (loader.get() != null) {
            System.gc();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
        }
        Report.print("UNLOADED");
    }

    private static WeakReference<ClassLoader> deployAndUndeploy(String[] arguments) throws Exception {
        List<URL> jars = new ArrayList<>();
        for (String jar : System.getProperty("java.class.path").split(File.pathSeparator)) {
            jars.add(new File(jar).toURI().toURL());
        }
        ClassLoader loader = new URLClassLoader(
                jars.toArray(new URL[0]), ClassLoader.getSystemClassLoader().getParent());
        Method main = loader.loadClass(OneSend.class.getName()).getMethod("main", String[].class);
        FutureTask<Object> run = new FutureTask<>(() -> main.invoke(null, (Object) arguments));
        Thread thread = new Thread(run); // RocketMQ's thread locals end with it
        thread.setContextClassLoader(loader);
        thread.start();
        run.get();
        return new WeakReference<>(loader);
    }
}
