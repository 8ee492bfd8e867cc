// SPDX-License-Identifier: GPL-3.0-or-later
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
package aurora.cluster;

import com.google.common.collect.ImmutableSet;
import com.google.inject.Binding;
import com.google.inject.Inject;
import com.google.inject.Injector;
import com.google.inject.Key;
import com.google.inject.Provider;
import com.google.inject.matcher.Matchers;
import com.google.inject.servlet.ServletModule;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import javax.servlet.FilterChain;
import javax.servlet.FilterConfig;
import javax.servlet.ServletException;
import javax.servlet.ServletRequest;
import javax.servlet.ServletResponse;
import javax.servlet.http.HttpServlet;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import javax.ws.rs.ForbiddenException;
import javax.ws.rs.GET;
import javax.ws.rs.POST;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.aurora.common.net.http.handlers.AbortHandler;
import org.apache.aurora.common.net.http.handlers.QuitHandler;
import org.apache.aurora.common.stats.Stats;
import org.apache.aurora.gen.JobConfiguration;
import org.apache.aurora.gen.ResponseCode;
import org.apache.aurora.gen.TaskQuery;
import org.apache.aurora.gen.apiConstants;
import org.apache.aurora.scheduler.base.Query;
import org.apache.aurora.scheduler.http.AbstractFilter;
import org.apache.aurora.scheduler.http.LogConfig;
import org.apache.aurora.scheduler.state.StateManager;
import org.apache.aurora.scheduler.storage.Storage;
import org.apache.aurora.scheduler.storage.entities.IJobKey;
import org.apache.aurora.scheduler.storage.entities.ITaskConfig;
import org.apache.aurora.scheduler.thrift.Responses;
import org.apache.aurora.scheduler.thrift.aop.AopModule;
import org.apache.shiro.SecurityUtils;
import org.apache.shiro.authz.UnauthenticatedException;
import org.apache.shiro.guice.web.GuiceShiroFilter;
import org.apache.shiro.web.filter.mgt.FilterChainResolver;

/** Closes holes of the upstream scheduler. guard_loader.py loads it. */
public class SchedulerGuard extends ServletModule {
  @Override
  protected void configureServlets() {
    checkCalls();
    requestInjection(new CronRuns());
    if ("closed".equals(System.getenv("AURORA_ADMIN_PAGES"))) {
      closeAdminPages();
    }
    filter("*").through(new BodyReader());
    if ("closed".equals(System.getenv("AURORA_READING"))) {
      filter("*").through(new LoginFilter());
    }
    // The role and the audit read this on the page /vars.
    Stats.exportLong("aurora_cluster_guard_loaded").set(1);
  }

  private void checkCalls() {
    Provider<Storage> storage = getProvider(Storage.class);
    AopModule.bindThriftDecorator(binder(), AopModule.THRIFT_IFACE_MATCHER, call -> {
      switch (call.getMethod().getName()) {
        case "createJob":
        case "scheduleCronJob":
        case "replaceCronTemplate":
          return requireOneKey(call);
        case "pruneTasks":
          return pruneOnlyMatches(call, storage.get());
        default:
          return call.proceed();
      }
    });
  }

  private void closeAdminPages() {
    // The handlers themselves refuse, so the spelling of a path does not matter.
    bindInterceptor(
        Matchers.only(QuitHandler.class).or(Matchers.only(AbortHandler.class)).or(Matchers.only(LogConfig.class)),
        Matchers.annotatedWith(POST.class).or(Matchers.annotatedWith(GET.class)),
        call -> { throw new ForbiddenException(); });
    // A harmless GET gets 403 instead of 405, which shows an audit that the pages are closed.
    serve("/quitquitquit", "/abortabortabort", "/logconfig").with(new HttpServlet() {
      @Override
      protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.sendError(HttpServletResponse.SC_FORBIDDEN);
      }
    });
  }

  /** Permissions are checked against the job's key, but tasks run under their own. */
  private static Object requireOneKey(MethodInvocation call) throws Throwable {
    JobConfiguration job = (JobConfiguration) call.getArguments()[0];
    if (job != null && job.isSetTaskConfig() && !Objects.equals(job.getKey(), job.getTaskConfig().getJob())) {
      return Responses.addMessage(Responses.empty(), ResponseCode.INVALID_REQUEST, "The job and its task must have the same key.");
    }
    return call.proceed();
  }

  /** The scheduler takes an empty set, of tasks or of states, for all of them. */
  private static Object pruneOnlyMatches(MethodInvocation call, Storage storage) throws Exception {
    TaskQuery query = (TaskQuery) call.getArguments()[0];
    if (query.getStatusesSize() == 0) {
      query.setStatuses(apiConstants.TERMINAL_STATES);
    }
    if (!Collections.disjoint(query.getStatuses(), apiConstants.ACTIVE_STATES)) {
      return Responses.addMessage(Responses.empty(), ResponseCode.ERROR, "Only tasks that have ended can be pruned.");
    }
    // Under the write lock, no task can vanish between this look and the scheduler's own.
    return storage.write(stores -> {
      boolean matches = stores.getTaskStore().fetchTasks(Query.arbitrary(query)).iterator().hasNext();
      if (!matches || (query.isSetLimit() && query.getLimit() == 0)) {
        return Responses.ok();
      }
      try {
        return call.proceed();
      } catch (Exception | Error known) {
        throw known;
      } catch (Throwable other) {
        throw new IllegalStateException(other);
      }
    });
  }

  /**
   * Reads the rest of a request that was redirected or refused. Otherwise Jetty resets the connection, and a client or proxy
   * that is still sending misses the answer.
   */
  static class BodyReader extends AbstractFilter {
    @Inject
    Injector injector;

    /** On /api, Shiro comes before this filter, so a wrong password never gets here. */
    @Override
    public void init(FilterConfig config) {
      Binding<GuiceShiroFilter> binding = injector.getExistingBinding(Key.get(GuiceShiroFilter.class));
      if (binding == null) {
        return;
      }
      GuiceShiroFilter shiro = binding.getProvider().get();
      FilterChainResolver resolver = shiro.getFilterChainResolver();
      shiro.setFilterChainResolver((request, response, rest) -> {
        FilterChain chain = resolver.getChain(request, response, rest);
        return chain == null ? null : (checked, answer) -> answerAndRead(checked, answer, chain);
      });
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
        throws IOException, ServletException {
      answerAndRead(request, response, chain);
    }

    private static void answerAndRead(ServletRequest request, ServletResponse response, FilterChain chain)
        throws IOException, ServletException {
      chain.doFilter(request, response);
      if (((HttpServletResponse) response).getStatus() >= HttpServletResponse.SC_MULTIPLE_CHOICES) {
        try {
          request.getInputStream().skip(Long.MAX_VALUE);
        } catch (IOException | IllegalStateException ignored) {
          // The client has left, or a page has taken the body as text.
        }
      }
    }
  }

  /** Asks for a login on every path that is not known to be harmless. Upstream asks only for changes through /api. */
  static class LoginFilter extends AbstractFilter {
    // Compared with the path as it was sent, so any other spelling needs a login. closeAdminPages decides on the last three.
    private static final Set<String> OPEN = ImmutableSet.of(
        "/health", "/leaderhealth", "/vars", "/vars.json", "/quitquitquit", "/abortabortabort", "/logconfig");

    @Inject
    Injector injector;

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
        throws IOException, ServletException {
      // Shiro is absent if the user has set -http_authentication_mechanism=NONE.
      Binding<GuiceShiroFilter> shiro = injector.getExistingBinding(Key.get(GuiceShiroFilter.class));
      if (shiro == null || OPEN.contains(request.getRequestURI())) {
        chain.doFilter(request, response);
      } else if (mayBeForged(request)) {
        response.sendError(HttpServletResponse.SC_UNSUPPORTED_MEDIA_TYPE);
      } else {
        shiro.getProvider().get().doFilter(request, response, (checked, answer) -> {
          if (!SecurityUtils.getSubject().isAuthenticated()) {
            throw new UnauthenticatedException(); // Shiro answers with the challenge of its mechanism
          }
          chain.doFilter(checked, answer);
        });
      }
    }

    /** A browser adds its login to the posts of other sites too. These sites cannot choose one of the API's types. */
    private static boolean mayBeForged(HttpServletRequest request) {
      boolean typed = String.valueOf(request.getContentType()).matches("application/(json|x-thrift|vnd\\.apache\\.thrift\\.).*");
      return "POST".equals(request.getMethod()) && request.getHeader("Origin") != null && !typed;
    }
  }

  /**
   * A cron run that has killed the run before starts later, without another look at its job. So it would start after the job
   * was descheduled, and it would crash the scheduler if the job had new tasks by then.
   */
  static class CronRuns {
    /** The cron code exists before this module does, so no interceptor reaches it. */
    @Inject
    void wrapStateManager(Injector injector) {
      try {
        Class<?> cron = Class.forName("org.apache.aurora.scheduler.cron.quartz.AuroraCronJob");
        Field field = cron.getDeclaredField("stateManager");
        field.setAccessible(true);
        InvocationHandler handler = skipLateRuns(injector.getInstance(StateManager.class));
        Class<?>[] types = {StateManager.class};
        field.set(injector.getInstance(cron), Proxy.newProxyInstance(cron.getClassLoader(), types, handler));
      } catch (ReflectiveOperationException error) {
        System.err.println("The guard cannot check the cron runs of this scheduler: " + error);
      }
    }

    private static InvocationHandler skipLateRuns(StateManager manager) {
      return (proxy, method, arguments) -> {
        if ("insertPendingTasks".equals(method.getName())) {
          IJobKey job = ((ITaskConfig) arguments[1]).getJob();
          if (!mayStart((Storage.StoreProvider) arguments[0], job)) {
            System.err.println("The guard drops a late run of the cron job " + job);
            return null;
          }
        }
        try {
          return method.invoke(manager, arguments);
        } catch (InvocationTargetException wrapper) {
          throw wrapper.getCause();
        }
      };
    }

    private static boolean mayStart(Storage.StoreProvider stores, IJobKey job) {
      boolean active = stores.getTaskStore().fetchTasks(Query.jobScoped(job).active()).iterator().hasNext();
      return !active && stores.getCronJobStore().fetchJob(job).isPresent();
    }
  }
}
