// A client-go program that reads and writes a Secret without retries, and follows it with an informer.
//
//	strict-client KUBECONFIG
//
// Each line of its input is a command. "report" waits until the informer has seen further writes, and prints the
// counts since the last report as JSON. "reload" reads the kubeconfig again, and starts a new informer.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"regexp"
	"strconv"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	typed "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/clientcmd"
)

const (
	name           = "strict-client"
	pace           = 50 * time.Millisecond
	requestTimeout = 30 * time.Second
	reportWrites   = 50
)

type report struct {
	Writes int `json:"writes"`
	// The reads that returned less than an acknowledged write.
	Lost       int            `json:"lost"`
	Relists    int            `json:"relists"`
	Failures   map[string]int `json:"failures"`
	LongestGap int64          `json:"longestGapMillis"`
}

var (
	lock         sync.Mutex
	current      = report{Failures: map[string]int{}}
	client       *typed.CoreV1Client
	acknowledged int
	watched      int
	lastWrite    = time.Now()
)

// addresses matches the parts in which errors of one kind differ.
var addresses = regexp.MustCompile(`\w+ "https://[^"]*": | [\d.]+:\d+(->[\d.]+:\d+)?`)

func locked(change func()) {
	lock.Lock()
	defer lock.Unlock()
	change()
}

func number(secret *corev1.Secret) int {
	value, _ := strconv.Atoi(string(secret.Data["number"]))
	return value
}

func fail(request string, err error) {
	log.Println(request, err)
	locked(func() { current.Failures[fmt.Sprintf("%s: %.120s", request, addresses.ReplaceAllString(err.Error(), ""))]++ })
}

func write(own *typed.CoreV1Client) {
	ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
	defer cancel()
	var stored corev1.Secret
	if err := own.RESTClient().Get().MaxRetries(0).Namespace("default").Resource("secrets").Name(name).Do(ctx).Into(&stored); err != nil {
		fail("get", err)
		return
	}
	next := 0
	locked(func() {
		if number(&stored) < acknowledged {
			current.Lost++
		}
		next = max(acknowledged, number(&stored)) + 1
	})
	patch := fmt.Appendf(nil, `{"stringData": {"number": "%d"}}`, next)
	if err := own.RESTClient().Patch(types.MergePatchType).MaxRetries(0).Namespace("default").Resource("secrets").Name(name).Body(patch).Do(ctx).Error(); err != nil {
		fail("patch", err)
		return
	}
	locked(func() {
		acknowledged = next
		current.Writes++
		current.LongestGap = max(current.LongestGap, time.Since(lastWrite).Milliseconds())
		lastWrite = time.Now()
	})
}

// load reads the kubeconfig, and returns the function that stops its informer.
func load() context.CancelFunc {
	config, err := clientcmd.BuildConfigFromFlags("", os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	config.QPS = -1
	own := typed.NewForConfigOrDie(config)
	lists := 0
	listed := func() {
		locked(func() {
			if lists++; lists > 1 {
				current.Relists++
			}
		})
	}
	seen := func(object any) { locked(func() { watched = number(object.(*corev1.Secret)) }) }
	secrets := own.Secrets("default")
	_, informer := cache.NewInformerWithOptions(cache.InformerOptions{
		ObjectType: &corev1.Secret{},
		Handler:    cache.ResourceEventHandlerFuncs{AddFunc: seen, UpdateFunc: func(_, object any) { seen(object) }},
		ListerWatcher: &cache.ListWatch{
			ListWithContextFunc: func(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
				listed()
				options.FieldSelector = "metadata.name=" + name
				return secrets.List(ctx, options)
			},
			WatchFuncWithContext: func(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
				if options.SendInitialEvents != nil && *options.SendInitialEvents {
					listed()
				}
				options.FieldSelector = "metadata.name=" + name
				events, err := secrets.Watch(ctx, options)
				if err != nil && ctx.Err() == nil {
					fail("watch", err)
				}
				return events, err
			},
		},
	})
	ctx, stop := context.WithCancel(context.Background())
	go informer.RunWithContext(ctx)
	locked(func() { client = own })
	return stop
}

func main() {
	stop := load()
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: name}}
	if _, err := client.Secrets("default").Create(context.Background(), secret, metav1.CreateOptions{}); err != nil {
		log.Fatal(err)
	}
	go func() {
		for range time.Tick(pace) {
			var own *typed.CoreV1Client
			locked(func() { own = client })
			write(own)
		}
	}()
	for commands := bufio.NewScanner(os.Stdin); commands.Scan(); {
		if commands.Text() == "reload" {
			stop()
			stop = load()
			continue
		}
		target, done := 0, false
		locked(func() { target = acknowledged + reportWrites })
		for ; !done; time.Sleep(pace) {
			locked(func() {
				if done = watched >= target; done {
					_ = json.NewEncoder(os.Stdout).Encode(current)
					current = report{Failures: map[string]int{}}
				}
			})
		}
	}
}
