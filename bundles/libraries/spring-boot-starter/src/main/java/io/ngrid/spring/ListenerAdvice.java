package io.ngrid.spring;

import io.ngrid.api.QueueListener;
import io.ngrid.runtime.worker.ListenerProxies;
import io.ngrid.runtime.worker.ListenerRuns;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.DefaultAdvisorChainFactory;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.framework.ReflectiveMethodInvocation;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.NameMatchMethodPointcut;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ClassUtils;

/**
 * Reports each run of a listener's method behind a Spring proxy to its worker. A proxy gets the advice when a worker starts with it. A bean also
 * gets it when it is created, because a worker may know only a lambda that calls it.
 */
final class ListenerAdvice implements BeanPostProcessor {
    private static final boolean HAS_TRANSACTIONS = ClassUtils.isPresent(
            "org.springframework.transaction.PlatformTransactionManager", ListenerAdvice.class.getClassLoader());
    private static final List<String> HANDLERS = List.of("onElement", "onDelivery", "onBatch");
    private static final MethodInterceptor ENTRY = ListenerAdvice::enter;
    private static final Advisor ADVISOR = advisor();

    ListenerAdvice() {
        ListenerProxies.setInspector(ListenerAdvice::inspect);
    }

    private static Advisor advisor() {
        NameMatchMethodPointcut handlers = new NameMatchMethodPointcut();
        HANDLERS.forEach(handlers::addMethodName);
        return new DefaultPointcutAdvisor(handlers, ENTRY);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        return bean instanceof QueueListener && bean instanceof Advised proxy && !proxy.isFrozen()
                ? advise(proxy)
                : bean;
    }

    private static Object inspect(Object listener, Method handler, String source) {
        requireSynchronous(listener, source);
        if (HAS_TRANSACTIONS) {
            TransactionManagers.requireObserved(listener, handler, source);
        }
        return listener instanceof Advised proxy ? advise(proxy) : listener;
    }

    static void requireSynchronous(Object listener, String source) {
        Class<?> type = AopProxyUtils.ultimateTargetClass(listener);
        if (AnnotatedElementUtils.hasAnnotation(type, Async.class)
                || Stream.of(type.getMethods())
                        .filter(method -> HANDLERS.contains(method.getName()))
                        .anyMatch(method -> AnnotatedElementUtils.hasAnnotation(method, Async.class))) {
            throw ListenerProxies.asynchronous(source, type);
        }
    }

    /** Returns the proxy with the advice in its first position, or a copy if the proxy is frozen. */
    private static Object advise(Advised proxy) {
        if (proxy.isFrozen()) {
            ProxyFactory copy = new ProxyFactory(proxy.getProxiedInterfaces());
            copy.setTargetSource(proxy.getTargetSource());
            copy.setProxyTargetClass(AopUtils.isCglibProxy(proxy));
            copy.setExposeProxy(proxy.isExposeProxy());
            copy.addAdvisor(ADVISOR);
            copy.addAdvisors(proxy.getAdvisors());
            return copy.getProxy(proxy.getClass().getClassLoader());
        }
        synchronized (ADVISOR) {
            // It stays in a later position too, because a running worker must never find the proxy without it.
            if (proxy.indexOf(ADVISOR) != 0) {
                proxy.addAdvisor(0, ADVISOR);
            }
        }
        return proxy;
    }

    private static @Nullable Object enter(MethodInvocation call) throws Throwable {
        ListenerRuns runs = ListenerRuns.enterProxy();
        Object target = call.getThis();
        if (runs == null || target == null || !(((ProxyMethodInvocation) call).getProxy() instanceof Advised proxy)) {
            return call.proceed();
        }
        List<Object> rest = DefaultAdvisorChainFactory.INSTANCE
                .getInterceptorsAndDynamicInterceptionAdvice(proxy, call.getMethod(), target.getClass())
                .stream()
                .dropWhile(interceptor -> !ENTRY.equals(interceptor))
                .filter(interceptor -> !ENTRY.equals(interceptor))
                .toList();
        return new ReportedCall(proxy, target, call, rest, runs).proceed();
    }

    /**
     * Runs the application's interceptors. Advice behind them would miss runs, because an interceptor that proceeds twice with the same invocation
     * skips the rest of the chain.
     */
    private static final class ReportedCall extends ReflectiveMethodInvocation {
        private final ListenerRuns runs;
        private final Object listener;

        ReportedCall(Advised proxy, Object listener, MethodInvocation call, List<Object> chain, ListenerRuns runs) {
            super(proxy, listener, call.getMethod(), call.getArguments(), listener.getClass(), chain);
            this.runs = runs;
            this.listener = listener;
        }

        @Override
        public @Nullable Object proceed() throws Throwable {
            Runnable leave = runs.joinCall();
            try {
                return super.proceed();
            } finally {
                leave.run();
            }
        }

        @Override
        protected @Nullable Object invokeJoinpoint() throws Throwable {
            runs.begin();
            try {
                return AopUtils.invokeJoinpointUsingReflection(next(), getMethod(), getArguments());
            } catch (Throwable e) {
                runs.discard();
                throw e;
            }
        }

        /** The target can be a proxy too. Behind a lazy or scoped proxy, only the call shows which method it needs. */
        private Object next() {
            if (!(listener instanceof Advised inner)) {
                return listener;
            }
            return getMethod().getDeclaringClass() == QueueListener.class
                            && getMethod().getName().equals("onDelivery")
                    ? ListenerProxies.resolve(
                            (QueueListener<?>) listener, listener.getClass().getName())
                    : advise(inner);
        }
    }
}
