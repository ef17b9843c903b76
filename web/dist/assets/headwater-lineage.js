var e=Object.create,t=Object.defineProperty,n=Object.getOwnPropertyDescriptor,r=Object.getOwnPropertyNames,i=Object.getPrototypeOf,a=Object.prototype.hasOwnProperty,o=(e,t)=>()=>(t||(e((t={exports:{}}).exports,t,t.exports),e=null),t.exports),s=(e,i,o,s)=>{if(i&&typeof i==`object`||typeof i==`function`)for(let c of r(i))!a.call(e,c)&&c!==o&&(s=n(i,c),t(e,c,{get:s&&s.get&&!s.configurable?s.get:()=>i[c],enumerable:!s||s.enumerable}));return e},c=(n,r,o)=>(o=n==null?{}:e(i(n)),s(r||!n||!n.__esModule||!a.call(n,`default`)?t(o,`default`,{value:n,enumerable:!0}):o,n)),l=o((e=>{var t=Symbol.for(`react.transitional.element`),n=Symbol.for(`react.portal`),r=Symbol.for(`react.fragment`),i=Symbol.for(`react.strict_mode`),a=Symbol.for(`react.profiler`),o=Symbol.for(`react.consumer`),s=Symbol.for(`react.context`),c=Symbol.for(`react.forward_ref`),l=Symbol.for(`react.suspense`),u=Symbol.for(`react.memo`),d=Symbol.for(`react.lazy`),f=Symbol.for(`react.activity`),p=Symbol.for(`react.view_transition`),m=Symbol.iterator,h={isMounted:function(){return!1},enqueueForceUpdate:function(){},enqueueReplaceState:function(){},enqueueSetState:function(){}},g=Object.assign,_={};function v(e,t,n){this.props=e,this.context=t,this.refs=_,this.updater=n||h}v.prototype.isReactComponent={},v.prototype.setState=function(e,t){if(typeof e!=`object`&&typeof e!=`function`&&e!=null)throw Error(`takes an object of state variables to update or a function which returns an object of state variables.`);this.updater.enqueueSetState(this,e,t,`setState`)},v.prototype.forceUpdate=function(e){this.updater.enqueueForceUpdate(this,e,`forceUpdate`)};function y(){}y.prototype=v.prototype;function b(e,t,n){this.props=e,this.context=t,this.refs=_,this.updater=n||h}var x=b.prototype=new y;x.constructor=b,g(x,v.prototype),x.isPureReactComponent=!0;var S=Array.isArray;function C(){}var w={H:null,A:null,T:null,S:null},T=Object.prototype.hasOwnProperty;function E(e,n,r){var i=r.ref;return{$$typeof:t,type:e,key:n,ref:i===void 0?null:i,props:r}}function D(e){return typeof e==`object`&&!!e&&e.$$typeof===t}var O=/\/+/g;function k(e,t){return typeof e==`object`&&e&&e.key!=null?function(e){var t={"=":`=0`,":":`=2`};return`$`+e.replace(/[=:]/g,function(e){return t[e]})}(``+e.key):t.toString(36)}function A(e){switch(e.status){case`fulfilled`:return e.value;case`rejected`:throw e.reason;default:switch(typeof e.status==`string`?e.then(C,C):(e.status=`pending`,e.then(function(t){e.status===`pending`&&(e.status=`fulfilled`,e.value=t)},function(t){e.status===`pending`&&(e.status=`rejected`,e.reason=t)})),e.status){case`fulfilled`:return e.value;case`rejected`:throw e.reason}}throw e}function j(e,r,i,a,o){var s=typeof e;(s===`undefined`||s===`boolean`)&&(e=null);var c=!1;if(e===null)c=!0;else switch(s){case`bigint`:case`string`:case`number`:c=!0;break;case`object`:switch(e.$$typeof){case t:case n:c=!0;break;case d:return c=e._init,j(c(e._payload),r,i,a,o)}}if(c)return o=o(e),c=a===``?`.`+k(e,0):a,S(o)?(i=``,c!=null&&(i=c.replace(O,`$&/`)+`/`),j(o,r,i,``,function(e){return e})):o!=null&&(D(o)&&(o=function(e,t){return E(e.type,t,e.props)}(o,i+(o.key==null||e&&e.key===o.key?``:(``+o.key).replace(O,`$&/`)+`/`)+c)),r.push(o)),1;c=0;var l=a===``?`.`:a+`:`;if(S(e))for(var u=0;u<e.length;u++)a=e[u],s=l+k(a,u),c+=j(a,r,i,s,o);else if(typeof(u=function(e){return typeof e!=`object`||!e?null:typeof(e=m&&e[m]||e[`@@iterator`])==`function`?e:null}(e))==`function`)for(e=u.call(e),u=0;!(a=e.next()).done;)a=a.value,s=l+k(a,u++),c+=j(a,r,i,s,o);else if(s===`object`){if(typeof e.then==`function`)return j(A(e),r,i,a,o);throw r=String(e),Error(`Objects are not valid as a React child (found: `+(r===`[object Object]`?`object with keys {`+Object.keys(e).join(`, `)+`}`:r)+`). If you meant to render a collection of children, use an array instead.`)}return c}function M(e,t,n){if(e==null)return e;var r=[],i=0;return j(e,r,``,``,function(e){return t.call(n,e,i++)}),r}function ee(e){if(e._status===-1){var t=(0,e._result)();t.then(function(n){(e._status===0||e._status===-1)&&(e._status=1,e._result=n,t.status===void 0&&(t.status=`fulfilled`,t.value=n))},function(n){(e._status===0||e._status===-1)&&(e._status=2,e._result=n,t.status===void 0&&(t.status=`rejected`,t.reason=n))}),e._status===-1&&(e._status=0,e._result=t)}if(e._status===1)return e._result.default;throw e._result}var N=typeof reportError==`function`?reportError:function(e){if(typeof window==`object`&&typeof window.ErrorEvent==`function`){var t=new window.ErrorEvent(`error`,{bubbles:!0,cancelable:!0,message:typeof e==`object`&&e&&typeof e.message==`string`?String(e.message):String(e),error:e});if(!window.dispatchEvent(t))return}else if(typeof process==`object`&&typeof process.emit==`function`){process.emit(`uncaughtException`,e);return}console.error(e)};function te(e){var t=w.T,n={};n.types=t===null?null:t.types,w.T=n;try{var r=e(),i=w.S;i!==null&&i(n,r),typeof r==`object`&&r&&typeof r.then==`function`&&r.then(C,N)}catch(e){N(e)}finally{t!==null&&n.types!==null&&(t.types=n.types),w.T=t}}function ne(e){var t=w.T;if(t!==null){var n=t.types;n===null?t.types=[e]:n.indexOf(e)===-1&&n.push(e)}else te(ne.bind(null,e))}var P={map:M,forEach:function(e,t,n){M(e,function(){t.apply(this,arguments)},n)},count:function(e){var t=0;return M(e,function(){t++}),t},toArray:function(e){return M(e,function(e){return e})||[]},only:function(e){if(!D(e))throw Error(`React.Children.only expected to receive a single React element child.`);return e}};e.Activity=f,e.Children=P,e.Component=v,e.Fragment=r,e.Profiler=a,e.PureComponent=b,e.StrictMode=i,e.Suspense=l,e.ViewTransition=p,e.__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE=w,e.__COMPILER_RUNTIME={__proto__:null,c:function(e){return w.H.useMemoCache(e)}},e.addTransitionType=ne,e.cache=function(e){return function(){return e.apply(null,arguments)}},e.cacheSignal=function(){return null},e.cloneElement=function(e,t,n){if(e==null)throw Error(`The argument must be a React element, but you passed `+e+`.`);var r=g({},e.props),i=e.key;if(t!=null)for(a in t.key!==void 0&&(i=``+t.key),t)!T.call(t,a)||a===`key`||a===`__self`||a===`__source`||a===`ref`&&t.ref===void 0||(r[a]=t[a]);var a=arguments.length-2;if(a===1)r.children=n;else if(1<a){for(var o=Array(a),s=0;s<a;s++)o[s]=arguments[s+2];r.children=o}return E(e.type,i,r)},e.createContext=function(e){return e={$$typeof:s,_currentValue:e,_currentValue2:e,_threadCount:0,Provider:null,Consumer:null},e.Provider=e,e.Consumer={$$typeof:o,_context:e},e},e.createElement=function(e,t,n){var r,i={},a=null;if(t!=null)for(r in t.key!==void 0&&(a=``+t.key),t)T.call(t,r)&&r!==`key`&&r!==`__self`&&r!==`__source`&&(i[r]=t[r]);var o=arguments.length-2;if(o===1)i.children=n;else if(1<o){for(var s=Array(o),c=0;c<o;c++)s[c]=arguments[c+2];i.children=s}if(e&&e.defaultProps)for(r in o=e.defaultProps)i[r]===void 0&&(i[r]=o[r]);return E(e,a,i)},e.createRef=function(){return{current:null}},e.forwardRef=function(e){return{$$typeof:c,render:e}},e.isValidElement=D,e.lazy=function(e){return{$$typeof:d,_payload:{_status:-1,_result:e},_init:ee}},e.memo=function(e,t){return{$$typeof:u,type:e,compare:t===void 0?null:t}},e.startTransition=te,e.unstable_useCacheRefresh=function(){return w.H.useCacheRefresh()},e.use=function(e){return w.H.use(e)},e.useActionState=function(e,t,n){return w.H.useActionState(e,t,n)},e.useCallback=function(e,t){return w.H.useCallback(e,t)},e.useContext=function(e){return w.H.useContext(e)},e.useDebugValue=function(){},e.useDeferredValue=function(e,t){return w.H.useDeferredValue(e,t)},e.useEffect=function(e,t){return w.H.useEffect(e,t)},e.useEffectEvent=function(e){return w.H.useEffectEvent(e)},e.useId=function(){return w.H.useId()},e.useImperativeHandle=function(e,t,n){return w.H.useImperativeHandle(e,t,n)},e.useInsertionEffect=function(e,t){return w.H.useInsertionEffect(e,t)},e.useLayoutEffect=function(e,t){return w.H.useLayoutEffect(e,t)},e.useMemo=function(e,t){return w.H.useMemo(e,t)},e.useOptimistic=function(e,t){return w.H.useOptimistic(e,t)},e.useReducer=function(e,t,n){return w.H.useReducer(e,t,n)},e.useRef=function(e){return w.H.useRef(e)},e.useState=function(e){return w.H.useState(e)},e.useSyncExternalStore=function(e,t,n){return w.H.useSyncExternalStore(e,t,n)},e.useTransition=function(){return w.H.useTransition()},e.version=`19.3.1`})),u=o(((e,t)=>{t.exports=l()})),d=c(u(),1),f=c(u()),p=d.createContext(!1),m=()=>d.useContext(p);p.Provider;var h=o((e=>{var t=Symbol.for(`react.transitional.element`);function n(e,n,r){var i=null;if(r!==void 0&&(i=``+r),n.key!==void 0&&(i=``+n.key),`key`in n)for(var a in r={},n)a!==`key`&&(r[a]=n[a]);else r=n;return n=r.ref,{$$typeof:t,type:e,key:i,ref:n===void 0?null:n,props:r}}e.Fragment=Symbol.for(`react.fragment`),e.jsx=n,e.jsxs=n})),g=o(((e,t)=>{t.exports=h()}))(),_=d.createContext(void 0),v=e=>{let t=d.useContext(_);if(e)return e;if(!t)throw Error(`No QueryClient set, use QueryClientProvider to set one`);return t},y=({client:e,children:t})=>(d.useEffect(()=>(e.mount(),()=>{e.unmount()}),[e]),g.jsx(_.Provider,{value:e,children:t})),b=d.createContext(function(){let e=!1;return{clearReset:()=>{e=!1},reset:()=>{e=!0},isReset:()=>e}}()),x=()=>d.useContext(b),S=class{constructor(){this.listeners=new Set,this.subscribe=this.subscribe.bind(this)}subscribe(e){return this.listeners.add(e),this.onSubscribe(),()=>{this.listeners.delete(e),this.onUnsubscribe()}}hasListeners(){return this.listeners.size>0}onSubscribe(){}onUnsubscribe(){}},C=new class extends S{#e;#t;#n;constructor(){super(),this.#n=e=>{if(typeof window<`u`&&window.addEventListener){let t=()=>e();return window.addEventListener(`visibilitychange`,t,!1),()=>{window.removeEventListener(`visibilitychange`,t)}}}}onSubscribe(){this.#t||this.setEventListener(this.#n)}onUnsubscribe(){this.hasListeners()||(this.#t?.(),this.#t=void 0)}setEventListener(e){this.#n=e,this.#t?.(),this.#t=e(e=>{typeof e==`boolean`?this.setFocused(e):this.onFocus()})}setFocused(e){this.#e!==e&&(this.#e=e,this.onFocus())}onFocus(){let e=this.isFocused();this.listeners.forEach(t=>{t(e)})}isFocused(){return typeof this.#e==`boolean`?this.#e:globalThis.document?.visibilityState!==`hidden`}},w={setTimeout:(e,t)=>setTimeout(e,t),clearTimeout:e=>clearTimeout(e),setInterval:(e,t)=>setInterval(e,t),clearInterval:e=>clearInterval(e)},T=new class{#e=w;setTimeoutProvider(e){this.#e=e}setTimeout(e,t){return this.#e.setTimeout(e,t)}clearTimeout(e){this.#e.clearTimeout(e)}setInterval(e,t){return this.#e.setInterval(e,t)}clearInterval(e){this.#e.clearInterval(e)}},E=typeof window>`u`||`Deno`in globalThis;function D(){}function O(e,t){return typeof e==`function`?e(t):e}function k(e){return typeof e==`number`&&e>=0&&e!==1/0}function A(e,t){return Math.max(e+(t||0)-Date.now(),0)}function j(e,t){return typeof e==`function`?e(t):e}function M(e,t){let{type:n=`all`,exact:r,fetchStatus:i,predicate:a,queryKey:o,stale:s}=e;if(o){if(r){if(t.queryHash!==N(o,t.options))return!1}else if(!ne(t.queryKey,o))return!1}if(n!==`all`){let e=t.isActive();if(n===`active`&&!e||n===`inactive`&&e)return!1}return!(typeof s==`boolean`&&t.isStale()!==s||i&&i!==t.state.fetchStatus||a&&!a(t))}function ee(e,t){let{exact:n,status:r,predicate:i,mutationKey:a}=e;if(a){if(!t.options.mutationKey)return!1;if(n){if(te(t.options.mutationKey)!==te(a))return!1}else if(!ne(t.options.mutationKey,a))return!1}return!(r&&t.state.status!==r||i&&!i(t))}function N(e,t){return(t?.queryKeyHashFn||te)(e)}function te(e){return JSON.stringify(e,(e,t)=>ae(t)?Object.keys(t).sort().reduce((e,n)=>(e[n]=t[n],e),{}):t)}function ne(e,t){if(e===t)return!0;if(typeof e!=typeof t)return!1;if(e&&t&&typeof e==`object`&&typeof t==`object`){if(Array.isArray(e)!==Array.isArray(t))return!1;if(Array.isArray(e)&&Array.isArray(t)){if(t.length>e.length)return!1;for(let n=0;n<t.length;n++)if(!ne(e[n],t[n]))return!1;return!0}let n=Object.keys(t);for(let r of n)if(!ne(e[r],t[r]))return!1;return!0}return!1}var P=Object.prototype.hasOwnProperty;function re(e,t,n=0){if(e===t)return e;if(n>500)return t;let r=F(e)&&F(t);if(!r&&!(ae(e)&&ae(t)))return t;let i=(r?e:Object.keys(e)).length,a=r?t:Object.keys(t),o=a.length,s=r?Array(o):{},c=0;for(let l=0;l<o;l++){let o=r?l:a[l],u=e[o],d=t[o];if(u===d){s[o]=u,(r?l<i:P.call(e,o))&&c++;continue}if(u===null||d===null||typeof u!=`object`||typeof d!=`object`){s[o]=d;continue}let f=re(u,d,n+1);s[o]=f,f===u&&c++}return i===o&&c===i?e:s}function ie(e,t){if(!t||Object.keys(e).length!==Object.keys(t).length)return!1;for(let n of Object.keys(e))if(!P.call(t,n)||e[n]!==t[n])return!1;return!0}function F(e){return Array.isArray(e)&&e.length===Object.keys(e).length}function ae(e){if(!oe(e))return!1;let t=Object.getPrototypeOf(e),n=t?.constructor;if(n===void 0)return!0;if(typeof n!=`function`)return!1;let r=n.prototype;return!(!oe(r)||!r.hasOwnProperty(`isPrototypeOf`)||t!==Object.prototype)}function oe(e){return Object.prototype.toString.call(e)===`[object Object]`}function se(e,t,n){return typeof n.structuralSharing==`function`?n.structuralSharing(e,t):n.structuralSharing===!1?t:re(e,t)}function ce(e){return e}function le(e,t,n,r){let i=r?[t,...e]:[...e,t];return n&&i.length>n?r?i.slice(0,n):i.slice(-n):i}var ue=Symbol();function de(e,t){return!e.queryFn&&t?.initialPromise?()=>t.initialPromise:!e.queryFn||e.queryFn===ue?()=>Promise.reject(Error(`Missing queryFn: '${e.queryHash}'`)):e.queryFn}function I(e,t){return typeof e==`function`?e(...t):!!e}var L=Symbol();function fe(e,t,n,r){let i=!1,a;return Object.defineProperties(e,{[L]:{value:r},signal:{enumerable:!0,get:()=>(a??=t(),i||(i=!0,a.aborted?n():a.addEventListener(`abort`,n,{once:!0})),a)}}),e}var pe=()=>E,me=()=>pe();function he(e){return{onFetch:(t,n)=>{let r=t.options,i=t.fetchOptions?.meta?.fetchMore?.direction,a=t.state.data?.pages||[],o=t.state.data?.pageParams||[],s={pages:[],pageParams:[]},c=0,l=async()=>{let n=!1,l=t,u=e=>{fe(e,()=>t.signal,()=>n=!0,l[L])},d=de(t.options,t.fetchOptions),f=async(e,r,i)=>{if(n)return Promise.reject(t.signal.reason);if(r==null&&e.pages.length)return Promise.resolve(e);let a=(()=>{let e={client:t.client,queryKey:t.queryKey,pageParam:r,direction:i?`backward`:`forward`,meta:t.options.meta};return u(e),e})(),o=await d(a),{maxPages:s}=t.options;return{pages:le(e.pages,o,s,i),pageParams:le(e.pageParams,r,s,i)}};if(i&&a.length){let e=i===`backward`,t=e?R:ge,n={pages:a,pageParams:o};s=await f(n,t(r,n),e)}else{let t=e??a.length;do{let e=c===0?o[0]===void 0?r.initialPageParam:o[0]:ge(r,s);if(c>0&&e==null)break;s=await f(s,e),c++}while(c<t)}return s};t.fetchFn=t.options.persister?()=>t.options.persister?.(l,{client:t.client,queryKey:t.queryKey,meta:t.options.meta,signal:t.signal},n):l}}}function ge(e,{pages:t,pageParams:n}){let r=t.length-1;return t.length>0?e.getNextPageParam(t[r],t,n[r],n):void 0}function R(e,{pages:t,pageParams:n}){return t.length>0?e.getPreviousPageParam?.(t[0],t,n[0],n):void 0}var _e=function(e){setTimeout(e,0)},ve=function(){let e=[],t=0,n=e=>{e()},r=e=>{e()},i=_e,a=r=>{t?e.push(r):i(()=>{n(r)})},o=()=>{let t=e;e=[],t.length&&i(()=>{r(()=>{t.forEach(e=>{n(e)})})})};return{batch:e=>{let n;t++;try{n=e()}finally{--t||o()}return n},batchCalls:e=>(...t)=>{a(()=>{e(...t)})},schedule:a,setNotifyFunction:e=>{n=e},setBatchNotifyFunction:e=>{r=e},setScheduler:e=>{i=e}}}(),ye=class{#e;destroy(){this.clearGcTimeout()}scheduleGc(){this.clearGcTimeout(),k(this.gcTime)&&(this.#e=T.setTimeout(()=>{this.optionalRemove()},this.gcTime))}updateGcTime(e){this.gcTime=Math.max(this.gcTime||0,e??(me()?1/0:3e5))}clearGcTimeout(){this.#e!==void 0&&(T.clearTimeout(this.#e),this.#e=void 0)}},be=new class extends S{#e=!0;#t;#n;constructor(){super(),this.#n=e=>{if(typeof window<`u`&&window.addEventListener){let t=()=>e(!0),n=()=>e(!1);return window.addEventListener(`online`,t,!1),window.addEventListener(`offline`,n,!1),()=>{window.removeEventListener(`online`,t),window.removeEventListener(`offline`,n)}}}}onSubscribe(){this.#t||this.setEventListener(this.#n)}onUnsubscribe(){this.hasListeners()||(this.#t?.(),this.#t=void 0)}setEventListener(e){this.#n=e,this.#t?.(),this.#t=e(this.setOnline.bind(this))}setOnline(e){this.#e!==e&&(this.#e=e,this.listeners.forEach(t=>{t(e)}))}isOnline(){return this.#e}};function xe(e){return Math.min(1e3*2**e,3e4)}function Se(e){return(e??`online`)!==`online`||be.isOnline()}var Ce=class extends Error{constructor(e){super(`CancelledError`),this.revert=e?.revert,this.silent=e?.silent}};function we(e){let t=!1,n=0,r,i=`pending`,a,o,s=new Promise((e,t)=>{a=e,o=t});s.catch(D);let c=()=>i!==`pending`,l=t=>{if(!c()){let n=new Ce(t);h(n),e.onCancel?.(n)}},u=()=>{t=!0},d=()=>{t=!1},f=()=>C.isFocused()&&(e.networkMode===`always`||be.isOnline())&&e.canRun(),p=()=>Se(e.networkMode)&&e.canRun(),m=e=>{c()||(r?.(),i=`resolved`,a(e))},h=e=>{c()||(r?.(),i=`rejected`,o(e))},g=t=>new Promise(n=>{r=e=>{(c()||t())&&n(e)},e.onPause?.()}).then(()=>{r=void 0,c()||e.onContinue?.()}),_=()=>{if(c())return;let r,i=n===0?e.initialPromise:void 0;try{r=i??e.fn()}catch(e){r=Promise.reject(e)}Promise.resolve(r).then(m).catch(r=>{if(c())return;let i=e.retry??(me()?0:3),a=e.retryDelay??xe,o=typeof a==`function`?a(n,r):a,s=i===!0||typeof i==`number`&&n<i||typeof i==`function`&&i(n,r);t||!s?h(r):(n++,e.onFail?.(n,r),function(e){return new Promise(t=>{T.setTimeout(t,e)})}(o).then(()=>c()||f()?void 0:g(f)).then(()=>{t?h(r):_()}))})};return{promise:s,status:()=>i,cancel:l,continue:()=>(r?.(),s),cancelRetry:u,continueRetry:d,canStart:p,start:()=>(p()?_():g(p).then(_),s)}}var Te=class extends ye{#e;#t;#n;#r;#i;#a;#o;#s;#c;constructor(e){super(),this.#c=!1,this.#s=e.defaultOptions,this.setOptions(e.options),this.observers=[],this.#i=e.client,this.#r=this.#i.getQueryCache(),this.queryKey=e.queryKey,this.queryHash=e.queryHash,this.#t=tt(this.options),this.state=e.state??this.#t,this.scheduleGc()}get meta(){return this.options.meta}get queryType(){return this.#e}get promise(){return this.#a?.promise}setOptions(e){if(this.options={...this.#s,...e},e?._type&&(this.#e=e._type),this.updateGcTime(this.options.gcTime),this.state&&this.state.data===void 0){let e=tt(this.options);e.data!==void 0&&(this.setState(et(e.data,e.dataUpdatedAt)),this.#t=e)}}optionalRemove(){!this.observers.length&&this.state.fetchStatus===`idle`&&this.#r.remove(this)}setData(e,t){let n=se(this.state.data,e,this.options);return this.#u({data:n,type:`success`,dataUpdatedAt:t?.updatedAt,manual:t?.manual}),n}setState(e){this.#u({type:`setState`,state:e})}cancel(e){let t=this.#a?.promise;return this.#a?.cancel(e),t?t.then(D).catch(D):Promise.resolve()}destroy(){this.cancel({silent:!0}),super.destroy()}get resetState(){return this.#t}reset(){this.destroy(),this.setState(this.resetState)}isActive(){return this.observers.some(e=>j(e.options.enabled,this)!==!1)}isDisabled(){return this.getObserversCount()>0?!this.isActive():this.options.queryFn===ue||!this.isFetched()}isFetched(){return this.state.dataUpdateCount+this.state.errorUpdateCount>0}isStatic(){return this.state.data!==void 0&&this.getObserversCount()>0&&this.observers.some(e=>j(e.options.staleTime,this)===`static`)}isStale(){return this.getObserversCount()>0?this.observers.some(e=>e.getCurrentResult().isStale):this.state.data===void 0||this.state.isInvalidated}isStaleByTime(e=0){return this.state.data===void 0?!0:e===`static`?!1:this.state.isInvalidated?!0:!A(this.state.dataUpdatedAt,e)}onFocus(){this.observers.find(e=>e.shouldFetchOnWindowFocus())?.refetch({cancelRefetch:!1}),this.#a?.continue()}onOnline(){this.observers.find(e=>e.shouldFetchOnReconnect())?.refetch({cancelRefetch:!1}),this.#a?.continue()}addObserver(e){this.observers.includes(e)||(this.observers.push(e),this.clearGcTimeout(),this.#r.notify({type:`observerAdded`,query:this,observer:e}))}removeObserver(e){let t=this.observers.indexOf(e);t!==-1&&(this.observers.splice(t,1),this.observers.length||(this.#a&&(this.#c||this.state.fetchStatus===`paused`&&this.state.status===`pending`?this.#a.cancel({revert:!0}):this.#a.cancelRetry()),this.#l()),this.#r.notify({type:`observerRemoved`,query:this,observer:e}))}getObserversCount(){return this.observers.length}invalidate(){this.state.isInvalidated||this.#u({type:`invalidate`})}async fetch(e,t){if(this.state.fetchStatus!==`idle`&&this.#a?.status()!==`rejected`){if(this.state.data!==void 0&&t?.cancelRefetch)this.cancel({silent:!0});else if(this.#a&&this.#o)return this.#a.continueRetry(),this.#o}if(e&&this.setOptions(e),!this.options.queryFn){let e=this.observers.find(e=>e.options.queryFn);e&&this.setOptions(e.options)}let n=new AbortController,r=e=>{Object.defineProperties(e,{[L]:{value:n.signal,enumerable:!0},signal:{enumerable:!0,get:()=>(this.#c=!0,n.signal)}})},i=()=>{let e=de(this.options,t),n=(()=>{let e={client:this.#i,queryKey:this.queryKey,meta:this.meta};return r(e),e})();return this.#c=!1,this.options.persister?this.options.persister(e,n,this):e(n)},a=(()=>{let e={fetchOptions:t,options:this.options,queryKey:this.queryKey,client:this.#i,state:this.state,fetchFn:i};return r(e),e})();(this.#e===`infinite`?he(this.options.pages):this.options.behavior)?.onFetch(a,this),this.#n=this.state,(this.state.fetchStatus===`idle`||this.state.fetchMeta!==a.fetchOptions?.meta)&&this.#u({type:`fetch`,meta:a.fetchOptions?.meta});let o=this.#a=we({initialPromise:t?.initialPromise,fn:a.fetchFn,onCancel:e=>{e instanceof Ce&&e.revert&&this.setState({...this.#n,fetchStatus:`idle`}),n.abort()},onFail:(e,t)=>{this.#u({type:`failed`,failureCount:e,error:t})},onPause:()=>{this.#u({type:`pause`})},onContinue:()=>{this.#u({type:`continue`})},retry:a.options.retry,retryDelay:a.options.retryDelay,networkMode:a.options.networkMode,canRun:()=>!0}),s=(async()=>{try{let e=await o.promise;if(e===void 0)throw Error(`${this.queryHash} data is undefined`);return this.setData(e),this.#r.config.onSuccess?.(e,this),this.#r.config.onSettled?.(e,this.state.error,this),e}catch(e){if(e instanceof Ce){if(e.silent){if(this.#a!==o&&this.#o)return this.#o;throw e}if(e.revert){if(this.state.data===void 0)throw e;return this.state.data}}throw this.#u({type:`error`,error:e}),this.#r.config.onError?.(e,this),this.#r.config.onSettled?.(this.state.data,e,this),e}finally{this.#a===o&&(this.#a=void 0,this.#o=void 0),this.#l()}})();return this.#o=s,o.start(),s}#l(){this.#r.get(this.queryHash)===this&&this.scheduleGc()}#u(e){let t=t=>{switch(e.type){case`failed`:return{...t,fetchFailureCount:e.failureCount,fetchFailureReason:e.error};case`pause`:return{...t,fetchStatus:`paused`};case`continue`:return{...t,fetchStatus:`fetching`};case`fetch`:return{...t,...Ee(t.data,this.options),fetchMeta:e.meta??null};case`success`:{let n={...t,...et(e.data,e.dataUpdatedAt),dataUpdateCount:t.dataUpdateCount+1,...!e.manual&&{fetchStatus:`idle`,fetchFailureCount:0,fetchFailureReason:null}};return this.#n=e.manual?n:void 0,n}case`error`:{let n=e.error;return{...t,error:n,errorUpdateCount:t.errorUpdateCount+1,errorUpdatedAt:Date.now(),fetchFailureCount:t.fetchFailureCount+1,fetchFailureReason:n,fetchStatus:`idle`,status:`error`,isInvalidated:!0}}case`invalidate`:return{...t,isInvalidated:!0};case`setState`:return{...t,...e.state}}};this.state=t(this.state),ve.batch(()=>{this.observers.slice().forEach(e=>{e.onQueryUpdate()}),this.#r.notify({query:this,type:`updated`,action:e})})}};function Ee(e,t){return{fetchFailureCount:0,fetchFailureReason:null,fetchStatus:Se(t.networkMode)?`fetching`:`paused`,...e===void 0&&{error:null,status:`pending`}}}function et(e,t){return{data:e,dataUpdatedAt:t??Date.now(),error:null,isInvalidated:!1,status:`success`}}function tt(e){let t=typeof e.initialData==`function`?e.initialData():e.initialData,n=t!==void 0,r=n?typeof e.initialDataUpdatedAt==`function`?e.initialDataUpdatedAt():e.initialDataUpdatedAt:0;return{data:t,dataUpdateCount:0,dataUpdatedAt:n?r??Date.now():0,error:null,errorUpdateCount:0,errorUpdatedAt:0,fetchFailureCount:0,fetchFailureReason:null,fetchMeta:null,isInvalidated:!1,status:n?`success`:`pending`,fetchStatus:`idle`}}var nt=class extends S{#e;#t=void 0;#n=void 0;#r=void 0;#i;#a;#o;#s;#c;#l;#u;#d;#f;#p=new Set;constructor(e,t){super(),this.options=t,this.#e=e,this.#a=null,this.bindMethods(),this.setOptions(t)}bindMethods(){this.refetch=this.refetch.bind(this)}onSubscribe(){this.listeners.size===1&&(this.#t.addObserver(this),rt(this.#t,this.options)?this.#m():this.updateResult(),this.#y())}onUnsubscribe(){this.hasListeners()||this.destroy()}shouldFetchOnReconnect(){return it(this.#t,this.options,this.options.refetchOnReconnect)}shouldFetchOnWindowFocus(){return it(this.#t,this.options,this.options.refetchOnWindowFocus)}destroy(){this.listeners=new Set,this.#b(),this.#x(),this.#t.removeObserver(this)}setOptions(e){let t=this.options,n=this.#t;if(this.options=this.#e.defaultQueryOptions(e),this.options.enabled!==void 0&&typeof this.options.enabled!=`boolean`&&typeof this.options.enabled!=`function`&&typeof j(this.options.enabled,this.#t)!=`boolean`)throw Error(`Expected enabled to be a boolean or a callback that returns a boolean`);this.#S(),this.#t.setOptions(this.options),t._defaulted&&!ie(this.options,t)&&this.#e.getQueryCache().notify({type:`observerOptionsUpdated`,query:this.#t,observer:this});let r=this.hasListeners();r&&at(this.#t,n,this.options,t)&&this.#m(),this.updateResult(),r&&(this.#t!==n||j(this.options.enabled,this.#t)!==j(t.enabled,this.#t)||j(this.options.staleTime,this.#t)!==j(t.staleTime,this.#t))&&this.#g();let i=this.#_();r&&(this.#t!==n||j(this.options.enabled,this.#t)!==j(t.enabled,this.#t)||i!==this.#f)&&this.#v(i)}getOptimisticResult(e){let t=this.#e.getQueryCache().build(this.#e,e),n=this.createResult(t,e);return ie(this.getCurrentResult(),n)||(this.#r=n,this.#i=e),n}getCurrentResult(){return this.#r}trackResult(e,t){return new Proxy(e,{get:(e,n)=>(this.trackProp(n),t?.(n),Reflect.get(e,n))})}trackProp(e){this.#p.add(e)}getCurrentQuery(){return this.#t}refetch({...e}={}){return this.fetch({...e})}fetchOptimistic(e){let t=this.#e.defaultQueryOptions(e),n=this.#e.getQueryCache().build(this.#e,t),r=()=>{},i,a=new Promise(e=>{i=e,r=this.#e.getQueryCache().subscribe(i=>{i.type===`updated`&&i.query.queryHash===n.queryHash&&n.state.data!==void 0&&(r(),e(this.createResult(n,t)))})});return Promise.race([n.fetch(t).then(()=>{let e=this.createResult(n,t);return i?.(e),e}).finally(()=>{r()}),a])}fetch(e){return this.#m({...e,cancelRefetch:e.cancelRefetch??!0}).then(()=>(this.updateResult(),this.#r))}#m(e){this.#S();let t=this.#t.fetch(this.options,e);return e?.throwOnError||(t=t.catch(D)),t}#h(e){return!me()&&j(this.options.enabled,this.#t)!==!1&&k(e)}#g(){this.#b();let e=j(this.options.staleTime,this.#t);if(this.#r.isStale||!this.#h(e))return;let t=A(this.#r.dataUpdatedAt,e)+1;this.#u=T.setTimeout(()=>{this.#r.isStale||this.updateResult()},t)}#_(){return j(this.options.refetchInterval,this.#t)??!1}#v(e){this.#x(),this.#f=e,this.#f!==0&&this.#h(this.#f)&&(this.#d=T.setInterval(()=>{(this.options.refetchIntervalInBackground||C.isFocused())&&this.#m()},this.#f))}#y(){this.#g(),this.#v(this.#_())}#b(){this.#u!==void 0&&(T.clearTimeout(this.#u),this.#u=void 0)}#x(){this.#d!==void 0&&(T.clearInterval(this.#d),this.#d=void 0)}createResult(e,t){let n=this.#t,r=this.options,i=this.#r,a=this.#i,o=e===n?this.#n:e.state,{state:s}=e,c={...s},l=!1,u;if(t._optimisticResults){let i=this.hasListeners(),a=!i&&rt(e,t),o=i&&at(e,n,t,r);(a||o)&&(c={...c,...Ee(s.data,e.options)}),t._optimisticResults===`isRestoring`&&(c.fetchStatus=`idle`)}let{error:d,errorUpdatedAt:f,status:p}=c;u=c.data;let m=!1;if(t.placeholderData!==void 0&&u===void 0&&p===`pending`){let e,n=i?.isPlaceholderData&&t.placeholderData===a?.placeholderData;n?(e=i.data,m=!0):e=typeof t.placeholderData==`function`?t.placeholderData(this.#l?.state.data,this.#l):t.placeholderData,(n||e!==void 0)&&(p=`success`,u=se(t.select&&!m?this.#s:i?.data,e,t),l=!0)}if(t.select&&u!==void 0&&!m){if(u===this.#s&&t.select===this.#o)u=this.#c;else try{this.#o=t.select,this.#s=u,u=t.select(u),u=se(i?.data,u,t),this.#c=u,this.#a=null}catch(e){this.#a=e}}else u===void 0&&(this.#s=void 0,this.#a=null);this.#a&&(d=this.#a,u=this.#c,f=i?.error===d?i.errorUpdatedAt:Date.now(),p=`error`,l=!1);let h=c.fetchStatus===`fetching`,g=p===`pending`,_=p===`error`,v=g&&h,y=u!==void 0;return{status:p,fetchStatus:c.fetchStatus,isPending:g,isSuccess:p===`success`,isError:_,isInitialLoading:v,isLoading:v,data:u,dataUpdatedAt:c.dataUpdatedAt,error:d,errorUpdatedAt:f,failureCount:c.fetchFailureCount,failureReason:c.fetchFailureReason,errorUpdateCount:c.errorUpdateCount,isFetched:e.isFetched(),isFetchedAfterMount:c.dataUpdateCount>o.dataUpdateCount||c.errorUpdateCount>o.errorUpdateCount,isFetching:h,isRefetching:h&&!g,isLoadingError:_&&!y,isPaused:c.fetchStatus===`paused`,isPlaceholderData:l,isRefetchError:_&&y,isStale:ot(e,t),refetch:this.refetch,isEnabled:j(t.enabled,e)!==!1}}updateResult(){let e=this.#r,t=this.createResult(this.#t,this.options);if(this.#i=this.options,this.#t.state.data!==void 0&&(this.#l=this.#t),ie(t,e))return;this.#r=t;let n=(()=>{if(!e)return!0;let{notifyOnChangeProps:t}=this.options,n=typeof t==`function`?t():t;if(n===`all`||!n&&!this.#p.size||this.options.throwOnError&&this.#r.error!==e.error)return!0;for(let t of n??this.#p)if(this.#r[t]!==e[t])return!0;return!1})();ve.batch(()=>{n&&this.listeners.forEach(e=>{e(this.#r)}),this.#e.getQueryCache().notify({query:this.#t,type:`observerResultsUpdated`})})}#S(){let e=this.#e.getQueryCache().build(this.#e,this.options);if(e===this.#t)return;let t=this.#t;this.#t=e,this.#n=e.state,this.hasListeners()&&(t?.removeObserver(this),e.addObserver(this))}onQueryUpdate(){this.updateResult(),this.hasListeners()&&this.#y()}};function rt(e,t){return function(e,t){return j(t.enabled,e)!==!1&&e.state.data===void 0&&(e.state.status!==`error`||j(t.retryOnMount,e)!==!1)}(e,t)||e.state.data!==void 0&&it(e,t,t.refetchOnMount)}function it(e,t,n){if(j(t.enabled,e)!==!1&&j(t.staleTime,e)!==`static`){let r=j(n,e);return r===`always`||r!==!1&&ot(e,t)}return!1}function at(e,t,n,r){return(e!==t||j(r.enabled,e)===!1)&&(!n.suspense||e.state.status!==`error`)&&ot(e,n)}function ot(e,t){return j(t.enabled,e)!==!1&&e.isStaleByTime(j(t.staleTime,e))}var st=class extends ye{#e;#t;#n;#r;constructor(e){super(),this.#e=e.client,this.mutationId=e.mutationId,this.#n=e.mutationCache,this.#t=[],this.state=e.state||ct(),this.setOptions(e.options),this.scheduleGc()}setOptions(e){this.options=e,this.updateGcTime(this.options.gcTime)}get meta(){return this.options.meta}addObserver(e){this.#t.includes(e)||(this.#t.push(e),this.clearGcTimeout(),this.#n.notify({type:`observerAdded`,mutation:this,observer:e}))}removeObserver(e){this.#t=this.#t.filter(t=>t!==e),this.#n.has(this)&&this.scheduleGc(),this.#n.notify({type:`observerRemoved`,mutation:this,observer:e})}optionalRemove(){this.#t.length||(this.state.status===`pending`?this.scheduleGc():this.#n.remove(this))}continue(){return this.#r?.continue()??(this.state.status===`pending`?this.execute(this.state.variables):Promise.resolve())}async execute(e){let t=()=>{this.#i({type:`continue`})},n={client:this.#e,meta:this.options.meta,mutationKey:this.options.mutationKey},r=this.#r=we({fn:()=>this.options.mutationFn?this.options.mutationFn(e,n):Promise.reject(Error(`No mutationFn found`)),onFail:(e,t)=>{this.#i({type:`failed`,failureCount:e,error:t})},onPause:()=>{this.#i({type:`pause`})},onContinue:t,retry:this.options.retry??0,retryDelay:this.options.retryDelay,networkMode:this.options.networkMode,canRun:()=>this.#n.canRun(this)}),i=this.state.status===`pending`,a=!r.canStart();try{if(i)t();else{this.#i({type:`pending`,variables:e,isPaused:a}),this.#n.config.onMutate&&await this.#n.config.onMutate(e,this,n);let t=await this.options.onMutate?.(e,n);t!==this.state.context&&this.#i({type:`pending`,context:t,variables:e,isPaused:a})}this.state.isPaused&&r.canStart()&&t();let o=await r.start();return await this.#n.config.onSuccess?.(o,e,this.state.context,this,n),await this.options.onSuccess?.(o,e,this.state.context,n),await this.#n.config.onSettled?.(o,null,this.state.variables,this.state.context,this,n),await this.options.onSettled?.(o,null,e,this.state.context,n),this.#i({type:`success`,data:o}),o}catch(t){try{await this.#n.config.onError?.(t,e,this.state.context,this,n)}catch(e){Promise.reject(e)}try{await this.options.onError?.(t,e,this.state.context,n)}catch(e){Promise.reject(e)}try{await this.#n.config.onSettled?.(void 0,t,this.state.variables,this.state.context,this,n)}catch(e){Promise.reject(e)}try{await this.options.onSettled?.(void 0,t,e,this.state.context,n)}catch(e){Promise.reject(e)}throw this.#i({type:`error`,error:t}),t}finally{this.#r===r&&(this.#r=void 0),this.#n.runNext(this)}}#i(e){let t=t=>{switch(e.type){case`failed`:return{...t,failureCount:e.failureCount,failureReason:e.error};case`pause`:return{...t,isPaused:!0};case`continue`:return{...t,isPaused:!1};case`pending`:return{...t,context:e.context,data:void 0,failureCount:0,failureReason:null,error:null,isPaused:e.isPaused,status:`pending`,variables:e.variables,submittedAt:Date.now()};case`success`:return{...t,data:e.data,failureCount:0,failureReason:null,error:null,status:`success`,isPaused:!1};case`error`:return{...t,data:void 0,error:e.error,failureCount:t.failureCount+1,failureReason:e.error,isPaused:!1,status:`error`}}};this.state=t(this.state),ve.batch(()=>{this.#t.forEach(t=>{t.onMutationUpdate(e)}),this.#n.notify({mutation:this,type:`updated`,action:e})})}};function ct(){return{context:void 0,data:void 0,error:null,failureCount:0,failureReason:null,isPaused:!1,status:`idle`,variables:void 0,submittedAt:0}}var lt=class extends S{#e;#t;#n;constructor(e={}){super(),this.config=e,this.#e=new Set,this.#t=new Map,this.#n=0}build(e,t,n){let r=new st({client:e,mutationCache:this,mutationId:++this.#n,options:e.defaultMutationOptions(t),state:n});return this.add(r),r}add(e){this.#e.add(e);let t=ut(e);if(typeof t==`string`){let n=this.#t.get(t);n?n.push(e):this.#t.set(t,[e])}this.notify({type:`added`,mutation:e})}remove(e){if(this.#e.delete(e)){e.destroy();let t=ut(e);if(typeof t==`string`){let n=this.#t.get(t);if(n){if(n.length>1){let t=n.indexOf(e);t!==-1&&n.splice(t,1)}else n[0]===e&&this.#t.delete(t)}}}this.notify({type:`removed`,mutation:e})}has(e){return this.#e.has(e)}canRun(e){let t=ut(e);if(typeof t==`string`){let n=this.#t.get(t)?.find(e=>e.state.status===`pending`);return!n||n===e}return!0}runNext(e){let t=ut(e);return typeof t==`string`?(this.#t.get(t)?.find(t=>t!==e&&t.state.isPaused))?.continue()??Promise.resolve():Promise.resolve()}clear(){ve.batch(()=>{let e=this.getAll();this.#e.clear(),this.#t.clear(),e.forEach(e=>e.destroy()),e.forEach(e=>{this.notify({type:`removed`,mutation:e})})})}getAll(){return Array.from(this.#e)}find(e){let t={exact:!0,...e};return this.getAll().find(e=>ee(t,e))}findAll(e={}){return this.getAll().filter(t=>ee(e,t))}notify(e){ve.batch(()=>{this.listeners.forEach(t=>{t(e)})})}resumePausedMutations(){let e=this.getAll().filter(e=>e.state.isPaused);return ve.batch(()=>Promise.all(e.map(e=>e.continue().catch(D))))}};function ut(e){return e.options.scope?.id}function dt(e,t){let n=new Set(t);return e.filter(e=>!n.has(e))}var ft=class extends S{#e;#t;#n;#r;#i;#a;#o;#s;#c;#l=[];constructor(e,t,n){super(),this.#e=e,this.#r=n,this.#n=[],this.#i=[],this.#t=[],this.setQueries(t)}onSubscribe(){this.listeners.size===1&&this.#i.forEach(e=>this.#m(e))}onUnsubscribe(){this.listeners.size||this.destroy()}destroy(){this.listeners=new Set,this.#i.forEach(e=>{e.destroy()})}setQueries(e,t){this.#n=e,this.#r=t,ve.batch(()=>{let e=this.#i,t=this.#p(this.#n);t.forEach(e=>e.observer.setOptions(e.defaultedQueryOptions));let n=t.map(e=>e.observer),r=n.map(e=>e.getCurrentResult()),i=e.length!==n.length,a=n.some((t,n)=>t!==e[n]),o=i||a,s=o?!0:r.some((e,t)=>{let n=this.#t[t];return!n||!ie(e,n)});(o||s)&&(o&&(this.#l=t,this.#i=n),this.#t=r,this.hasListeners()&&(o&&(dt(e,n).forEach(e=>{e.destroy()}),dt(n,e).forEach(e=>this.#m(e))),this.#g()))})}getCurrentResult(){return this.#t}getQueries(){return this.#i.map(e=>e.getCurrentQuery())}getObservers(){return this.#i}getOptimisticResult(e,t){let n=this.#p(e),r=n.map(e=>e.observer.getOptimisticResult(e.defaultedQueryOptions));n.length===this.#i.length&&n.some((e,t)=>e.observer.getCurrentResult()!==this.#t[t])&&n.every((e,t)=>e.observer===this.#i[t])&&(this.#t=n.map(e=>e.observer.getCurrentResult()));let i=n.map(e=>e.defaultedQueryOptions.queryHash);return[r,e=>this.#d(e??r,t,i),()=>this.#u(r,n)]}#u(e,t){let n=new Set;return t.map((r,i)=>{let a=e[i];return r.defaultedQueryOptions.notifyOnChangeProps?a:r.observer.trackResult(a,e=>{n.has(e)||(n.add(e),t.forEach(t=>{t.observer.trackProp(e)}))})})}#d(e,t,n){if(t){let r=this.#c,i=n!==void 0&&r!==void 0&&(r.length!==n.length||n.some((e,t)=>e!==r[t]));return(this.#t!==this.#s||i||t!==this.#o)&&(this.#o=t,this.#s=this.#t,n!==void 0&&(this.#c=n),this.#a=re(this.#a,t(e))),this.#a}return e}#f(){return!this.#r?.combine||this.#i.some((e,t)=>{let n=this.#t[t];return e.options.suspense&&n?.data===void 0||!!n?.isError&&!n.isFetching&&I(e.options.throwOnError,[n.error,e.getCurrentQuery()])})}#p(e){let t=new Map;this.#i.forEach(e=>{let n=e.options.queryHash;if(!n)return;let r=t.get(n);r?r.push(e):t.set(n,[e])});let n=[];return e.forEach(e=>{let r=this.#e.defaultQueryOptions(e),i=t.get(r.queryHash)?.shift()??new nt(this.#e,r);n.push({defaultedQueryOptions:r,observer:i})}),n}#m(e){e.subscribe(t=>{this.#h(e,t)})}#h(e,t){let n=this.#i.indexOf(e);n!==-1&&(this.#t=this.#t.slice(),this.#t[n]=t,this.#g())}#g(){if(this.hasListeners()){let e=this.#f(),t=this.#a,n=e?t:this.#d(this.#u(this.#t,this.#l),this.#r?.combine,this.#l.map(e=>e.defaultedQueryOptions.queryHash));(e||t!==n)&&ve.batch(()=>{this.listeners.forEach(e=>{e(this.#t)})})}}},pt=class extends S{#e;constructor(e={}){super(),this.config=e,this.#e=new Map}build(e,t,n){let r=t.queryKey,i=t.queryHash??N(r,t),a=this.get(i);return a||(a=new Te({client:e,queryKey:r,queryHash:i,options:e.defaultQueryOptions(t),state:n,defaultOptions:e.getQueryDefaults(r)}),this.add(a)),a}add(e){this.#e.has(e.queryHash)||(this.#e.set(e.queryHash,e),this.notify({type:`added`,query:e}))}remove(e){this.#e.get(e.queryHash)===e&&(e.destroy(),this.#e.delete(e.queryHash),this.notify({type:`removed`,query:e}))}clear(){ve.batch(()=>{this.getAll().forEach(e=>{this.remove(e)})})}get(e){return this.#e.get(e)}getAll(){return[...this.#e.values()]}find(e){let t={exact:!0,...e};return this.getAll().find(e=>M(t,e))}findAll(e={}){let t=this.getAll();return Object.keys(e).length>0?t.filter(t=>M(e,t)):t}notify(e){ve.batch(()=>{this.listeners.forEach(t=>{t(e)})})}onFocus(){ve.batch(()=>{this.getAll().forEach(e=>{e.onFocus()})})}onOnline(){ve.batch(()=>{this.getAll().forEach(e=>{e.onOnline()})})}},mt=class{#e;#t;#n;#r;#i;#a;#o;#s;constructor(e={}){this.#e=e.queryCache||new pt,this.#t=e.mutationCache||new lt,this.#n=e.defaultOptions||{},this.#r=new Map,this.#i=new Map,this.#a=0}mount(){this.#a++,this.#a===1&&(this.#o=C.subscribe(async e=>{e&&(await this.resumePausedMutations(),this.#e.onFocus())}),this.#s=be.subscribe(async e=>{e&&(await this.resumePausedMutations(),this.#e.onOnline())}))}unmount(){this.#a--,this.#a===0&&(this.#o?.(),this.#o=void 0,this.#s?.(),this.#s=void 0)}isFetching(e){return this.#e.findAll({...e,fetchStatus:`fetching`}).length}isMutating(e){return this.#t.findAll({...e,status:`pending`}).length}getQueryData(e){let t=this.defaultQueryOptions({queryKey:e});return this.#e.get(t.queryHash)?.state.data}ensureQueryData(e){let t=this.defaultQueryOptions(e),n=this.#e.build(this,t),r=n.state.data;return r===void 0?this.fetchQuery(e):(e.revalidateIfStale&&n.isStaleByTime(j(t.staleTime,n))&&this.prefetchQuery(t),Promise.resolve(r))}getQueriesData(e){return this.#e.findAll(e).map(({queryKey:e,state:t})=>[e,t.data])}setQueryData(e,t,n){let r=this.defaultQueryOptions({queryKey:e}),i=O(t,this.#e.get(r.queryHash)?.state.data);if(i!==void 0)return this.#e.build(this,r).setData(i,{...n,manual:!0})}setQueriesData(e,t,n){return ve.batch(()=>this.#e.findAll(e).map(({queryKey:e})=>[e,this.setQueryData(e,t,n)]))}getQueryState(e){let t=this.defaultQueryOptions({queryKey:e});return this.#e.get(t.queryHash)?.state}removeQueries(e){let t=this.#e;ve.batch(()=>{t.findAll(e).forEach(e=>{t.remove(e)})})}resetQueries(e,t){let n=this.#e;return ve.batch(()=>{let r=n.findAll(e),i=new Set(r);return r.forEach(e=>{e.reset()}),this.refetchQueries({type:`active`,predicate:e=>i.has(e)},t)})}cancelQueries(e,t={}){let n={revert:!0,...t},r=ve.batch(()=>this.#e.findAll(e).map(e=>e.cancel(n)));return Promise.all(r).then(D).catch(D)}invalidateQueries(e,t={}){return ve.batch(()=>(this.#e.findAll(e).forEach(e=>{e.invalidate()}),e?.refetchType===`none`?Promise.resolve():this.refetchQueries({...e,type:e?.refetchType??e?.type??`active`},t)))}refetchQueries(e,t={}){let n={...t,cancelRefetch:t.cancelRefetch??!0},r=ve.batch(()=>this.#e.findAll(e).filter(e=>!e.isDisabled()&&!e.isStatic()).map(e=>{let t=e.fetch(void 0,n),r=e.state.fetchStatus===`paused`;return(!n.throwOnError||r)&&(t=t.catch(D)),r?Promise.resolve():t}));return Promise.all(r).then(D)}async query(e){let t=this.defaultQueryOptions(e);t.retry===void 0&&(t.retry=!1);let n=this.#e.build(this,t),r=n.isStaleByTime(j(t.staleTime,n))?await n.fetch(t):n.state.data,i=t.select;return i?i(r):r}fetchQuery(e){let t=this.defaultQueryOptions(e);t.retry===void 0&&(t.retry=!1);let n=this.#e.build(this,t);return n.isStaleByTime(j(t.staleTime,n))?n.fetch(t):Promise.resolve(n.state.data)}prefetchQuery(e){return this.fetchQuery(e).then(D).catch(D)}infiniteQuery(e){return e._type=`infinite`,this.query(e)}fetchInfiniteQuery(e){return e._type=`infinite`,this.fetchQuery(e)}prefetchInfiniteQuery(e){return this.fetchInfiniteQuery(e).then(D).catch(D)}ensureInfiniteQueryData(e){return e._type=`infinite`,this.ensureQueryData(e)}resumePausedMutations(){return be.isOnline()?this.#t.resumePausedMutations():Promise.resolve()}getQueryCache(){return this.#e}getMutationCache(){return this.#t}getDefaultOptions(){return this.#n}setDefaultOptions(e){this.#n=e}setQueryDefaults(e,t){this.#r.set(te(e),{queryKey:e,defaultOptions:t})}getQueryDefaults(e){let t=[...this.#r.values()],n={};return t.forEach(t=>{ne(e,t.queryKey)&&Object.assign(n,t.defaultOptions)}),n}setMutationDefaults(e,t){this.#i.set(te(e),{mutationKey:e,defaultOptions:t})}getMutationDefaults(e){let t=[...this.#i.values()],n={};return t.forEach(t=>{ne(e,t.mutationKey)&&Object.assign(n,t.defaultOptions)}),n}defaultQueryOptions(e){if(e._defaulted)return e;let t={...this.#n.queries,...this.getQueryDefaults(e.queryKey),...e,_defaulted:!0};return t.queryHash||=N(t.queryKey,t),t.refetchOnReconnect===void 0&&(t.refetchOnReconnect=t.networkMode!==`always`),t.throwOnError===void 0&&(t.throwOnError=!!t.suspense),!t.networkMode&&t.persister&&(t.networkMode=`offlineFirst`),t.queryFn===ue&&(t.enabled=!1),t}defaultMutationOptions(e){return e?._defaulted?e:{...this.#n.mutations,...e?.mutationKey&&this.getMutationDefaults(e.mutationKey),...e,_defaulted:!0}}clear(){this.#e.clear(),this.#t.clear()}},ht=(e,t,n)=>{let r=n?.state.status===`error`&&typeof e.throwOnError==`function`?I(e.throwOnError,[n.state.error,n]):e.throwOnError;(e.suspense||r)&&(t.isReset()||(e.retryOnMount=!1))},gt=e=>{d.useEffect(()=>{e.clearReset()},[e])},_t=({result:e,errorResetBoundary:t,throwOnError:n,query:r,suspense:i})=>e.isError&&!t.isReset()&&!e.isFetching&&r&&(i&&e.data===void 0||I(n,[e.error,r])),vt=e=>{if(e.suspense){let t=1e3,n=e=>e===`static`?e:Math.max(e??t,t),r=e.staleTime;e.staleTime=typeof r==`function`?(...e)=>n(r(...e)):n(r),typeof e.gcTime==`number`&&(e.gcTime=Math.max(e.gcTime,t))}},yt=(e,t)=>e?.suspense&&t.isPending,bt=(e,t,n)=>t.fetchOptimistic(e).catch(()=>{n.clearReset()});function xt({queries:e,...t},n){let r=v(n),i=m(),a=x(),o=t.subscribed!==!1,s=d.useMemo(()=>e.map(e=>{let t=r.defaultQueryOptions(e);return t._optimisticResults=i?`isRestoring`:o?`optimistic`:void 0,t}),[e,r,i,o]);s.forEach(e=>{vt(e);let t=r.getQueryCache().get(e.queryHash);ht(e,a,t)}),gt(a);let[c]=d.useState(()=>new ft(r,s,t)),[l,u,f]=c.getOptimisticResult(s,t.combine);d.useEffect(()=>{c.setQueries(s,t)},[s,t,c]);let p=!i&&o;d.useSyncExternalStore(d.useCallback(e=>p?c.subscribe(ve.batchCalls(e)):D,[c,p]),()=>c.getCurrentResult(),()=>c.getCurrentResult());let h=l.some((e,t)=>yt(s[t],e))?l.flatMap((e,t)=>{let n=s[t];return n&&yt(n,e)?bt(n,new nt(r,n),a):[]}):[];if(h.length>0)throw Promise.all(h);let g=l.find((e,t)=>{let n=s[t];return n&&_t({result:e,errorResetBoundary:a,throwOnError:n.throwOnError,query:r.getQueryCache().get(n.queryHash),suspense:n.suspense})});if(g)throw g.error;return u(f())}function St(e,t,n){let r=m(),i=x(),a=v(n),o=a.defaultQueryOptions(e),s=a.getQueryCache().get(o.queryHash),c=e.subscribed!==!1;o._optimisticResults=r?`isRestoring`:c?`optimistic`:void 0,vt(o),ht(o,i,s),gt(i);let[l]=d.useState(()=>new t(a,o)),u=l.getOptimisticResult(o);d.useEffect(()=>{l.setOptions(o)},[o,l]);let f=!r&&c;if(d.useSyncExternalStore(d.useCallback(e=>{let t=f?l.subscribe(ve.batchCalls(e)):D;return l.updateResult(),t},[l,f]),()=>l.getCurrentResult(),()=>l.getCurrentResult()),yt(o,u))throw bt(o,l,i);if(_t({result:u,errorResetBoundary:i,throwOnError:o.throwOnError,query:s,suspense:o.suspense}))throw u.error;return o.notifyOnChangeProps?u:l.trackResult(u)}var Ct=o((e=>{function t(e,t){var n=e.length;for(e.push(t);0<n;){var r=n-1>>>1,a=e[r];if(0<i(a,t))e[r]=t,e[n]=a,n=r;else break}}function n(e){return e.length===0?null:e[0]}function r(e){if(e.length===0)return null;var t=e[0],n=e.pop();if(n!==t){e[0]=n;for(var r=0,a=e.length,o=a>>>1;r<o;){var s=2*(r+1)-1,c=e[s],l=s+1,u=e[l];if(0>i(c,n))l<a&&0>i(u,c)?(e[r]=u,e[l]=n,r=l):(e[r]=c,e[s]=n,r=s);else if(l<a&&0>i(u,n))e[r]=u,e[l]=n,r=l;else break}}return t}function i(e,t){var n=e.sortIndex-t.sortIndex;return n===0?e.id-t.id:n}if(e.unstable_now=void 0,typeof performance==`object`&&typeof performance.now==`function`){var a=performance;e.unstable_now=function(){return a.now()}}else{var o=Date,s=o.now();e.unstable_now=function(){return o.now()-s}}var c=[],l=[],u=1,d=null,f=3,p=!1,m=!1,h=!1,g=!1,_=typeof setTimeout==`function`?setTimeout:null,v=typeof clearTimeout==`function`?clearTimeout:null,y=typeof setImmediate<`u`?setImmediate:null;function b(e){for(var i=n(l);i!==null;){if(i.callback===null)r(l);else if(i.startTime<=e)r(l),i.sortIndex=i.expirationTime,t(c,i);else break;i=n(l)}}function x(e){if(h=!1,b(e),!m){if(n(c)!==null)m=!0,S||(S=!0,O());else{var t=n(l);t!==null&&j(x,t.startTime-e)}}}var S=!1,C=-1,w=5,T=-1;function E(){return g?!0:!(e.unstable_now()-T<w)}function D(){if(g=!1,S){var t=e.unstable_now();T=t;var i=!0;try{e:{m=!1,h&&(h=!1,v(C),C=-1),p=!0;var a=f;try{t:{for(b(t),d=n(c);d!==null&&!(d.expirationTime>t&&E());){var o=d.callback;if(typeof o==`function`){d.callback=null,f=d.priorityLevel;var s=o(d.expirationTime<=t);if(t=e.unstable_now(),typeof s==`function`){d.callback=s,b(t),i=!0;break t}d===n(c)&&r(c),b(t)}else r(c);d=n(c)}if(d!==null)i=!0;else{var u=n(l);u!==null&&j(x,u.startTime-t),i=!1}}break e}finally{d=null,f=a,p=!1}i=void 0}}finally{i?O():S=!1}}}var O;if(typeof y==`function`)O=function(){y(D)};else if(typeof MessageChannel<`u`){var k=new MessageChannel,A=k.port2;k.port1.onmessage=D,O=function(){A.postMessage(null)}}else O=function(){_(D,0)};function j(t,n){C=_(function(){t(e.unstable_now())},n)}e.unstable_IdlePriority=5,e.unstable_ImmediatePriority=1,e.unstable_LowPriority=4,e.unstable_NormalPriority=3,e.unstable_Profiling=null,e.unstable_UserBlockingPriority=2,e.unstable_cancelCallback=function(e){e.callback=null},e.unstable_forceFrameRate=function(e){0>e||125<e?console.error(`forceFrameRate takes a positive int between 0 and 125, forcing frame rates higher than 125 fps is not supported`):w=0<e?Math.floor(1e3/e):5},e.unstable_getCurrentPriorityLevel=function(){return f},e.unstable_next=function(e){switch(f){case 1:case 2:case 3:var t=3;break;default:t=f}var n=f;f=t;try{return e()}finally{f=n}},e.unstable_requestPaint=function(){g=!0},e.unstable_runWithPriority=function(e,t){switch(e){case 1:case 2:case 3:case 4:case 5:break;default:e=3}var n=f;f=e;try{return t()}finally{f=n}},e.unstable_scheduleCallback=function(r,i,a){var o=e.unstable_now();switch(typeof a==`object`&&a?(a=a.delay,a=typeof a==`number`&&0<a?o+a:o):a=o,r){case 1:var s=-1;break;case 2:s=250;break;case 5:s=0x3fffffff;break;case 4:s=1e4;break;default:s=5e3}return s=a+s,r={id:u++,callback:i,priorityLevel:r,startTime:a,expirationTime:s,sortIndex:-1},a>o?(r.sortIndex=a,t(l,r),n(c)===null&&r===n(l)&&(h?(v(C),C=-1):h=!0,j(x,a-o))):(r.sortIndex=s,t(c,r),m||p||(m=!0,S||(S=!0,O()))),r},e.unstable_shouldYield=E,e.unstable_wrapCallback=function(e){var t=f;return function(){var n=f;f=t;try{return e.apply(this,arguments)}finally{f=n}}}})),wt=o(((e,t)=>{t.exports=Ct()})),Tt=o((e=>{var t=u();function n(e){var t=`https://react.dev/errors/`+e;if(1<arguments.length){t+=`?args[]=`+encodeURIComponent(arguments[1]);for(var n=2;n<arguments.length;n++)t+=`&args[]=`+encodeURIComponent(arguments[n])}return`Minified React error #`+e+`; visit `+t+` for the full message or use the non-minified dev environment for full errors and additional helpful warnings.`}function r(){}var i={d:{f:r,r:function(){throw Error(n(522))},D:r,C:r,L:r,m:r,X:r,S:r,M:r},p:0,findDOMNode:null},a=Symbol.for(`react.portal`),o=Symbol.for(`react.recoverable`),s=Symbol.for(`react.optimistic_key`),c=t.__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE;function l(e,t){if(e===`font`)return``;if(typeof t==`string`)return t===`use-credentials`?t:``}e.__DOM_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE=i,e.browser=function(e){return{$$typeof:o,_reason:e}},e.createPortal=function(e,t){var r=2<arguments.length&&arguments[2]!==void 0?arguments[2]:null;if(!t||t.nodeType!==1&&t.nodeType!==9&&t.nodeType!==11)throw Error(n(299));return function(e,t,n){var r=3<arguments.length&&arguments[3]!==void 0?arguments[3]:null;return{$$typeof:a,key:r==null?null:r===s?s:``+r,children:e,containerInfo:t,implementation:n}}(e,t,null,r)},e.flushSync=function(e){var t=c.T,n=i.p;try{if(c.T=null,i.p=2,e)return e()}finally{c.T=t,i.p=n,i.d.f()}},e.preconnect=function(e,t){typeof e==`string`&&(t?(t=t.crossOrigin,t=typeof t==`string`?t===`use-credentials`?t:``:void 0):t=null,i.d.C(e,t))},e.prefetchDNS=function(e){typeof e==`string`&&i.d.D(e)},e.preinit=function(e,t){if(typeof e==`string`&&t&&typeof t.as==`string`){var n=t.as,r=l(n,t.crossOrigin),a=typeof t.integrity==`string`?t.integrity:void 0,o=typeof t.fetchPriority==`string`?t.fetchPriority:void 0;n===`style`?i.d.S(e,typeof t.precedence==`string`?t.precedence:void 0,{crossOrigin:r,integrity:a,fetchPriority:o}):n===`script`&&i.d.X(e,{crossOrigin:r,integrity:a,fetchPriority:o,nonce:typeof t.nonce==`string`?t.nonce:void 0})}},e.preinitModule=function(e,t){if(typeof e==`string`){if(typeof t==`object`&&t){if(t.as==null||t.as===`script`){var n=l(t.as,t.crossOrigin);i.d.M(e,{crossOrigin:n,integrity:typeof t.integrity==`string`?t.integrity:void 0,nonce:typeof t.nonce==`string`?t.nonce:void 0,fetchPriority:typeof t.fetchPriority==`string`?t.fetchPriority:void 0})}}else t??i.d.M(e)}},e.preload=function(e,t){if(typeof e==`string`&&typeof t==`object`&&t&&typeof t.as==`string`){var n=t.as,r=l(n,t.crossOrigin);i.d.L(e,n,{crossOrigin:r,integrity:typeof t.integrity==`string`?t.integrity:void 0,nonce:typeof t.nonce==`string`?t.nonce:void 0,type:typeof t.type==`string`?t.type:void 0,fetchPriority:typeof t.fetchPriority==`string`?t.fetchPriority:void 0,referrerPolicy:typeof t.referrerPolicy==`string`?t.referrerPolicy:void 0,imageSrcSet:typeof t.imageSrcSet==`string`?t.imageSrcSet:void 0,imageSizes:typeof t.imageSizes==`string`?t.imageSizes:void 0,media:typeof t.media==`string`?t.media:void 0})}},e.preloadModule=function(e,t){if(typeof e==`string`){if(t){var n=l(t.as,t.crossOrigin);i.d.m(e,{as:typeof t.as==`string`&&t.as!==`script`?t.as:void 0,crossOrigin:n,integrity:typeof t.integrity==`string`?t.integrity:void 0,nonce:typeof t.nonce==`string`?t.nonce:void 0,fetchPriority:typeof t.fetchPriority==`string`?t.fetchPriority:void 0})}else i.d.m(e)}},e.requestFormReset=function(e){i.d.r(e)},e.unstable_batchedUpdates=function(e,t){return e(t)},e.useFormState=function(e,t,n){return c.H.useFormState(e,t,n)},e.useFormStatus=function(){return c.H.useHostTransitionStatus()},e.version=`19.3.1`})),Et=o(((e,t)=>{function n(){if(typeof __REACT_DEVTOOLS_GLOBAL_HOOK__<`u`&&typeof __REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE==`function`)try{__REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE(n)}catch(e){console.error(e)}}n(),t.exports=Tt()})),en=o((e=>{var t=wt(),n=u(),r=Et();function i(e){var t=`https://react.dev/errors/`+e;if(1<arguments.length){t+=`?args[]=`+encodeURIComponent(arguments[1]);for(var n=2;n<arguments.length;n++)t+=`&args[]=`+encodeURIComponent(arguments[n])}return`Minified React error #`+e+`; visit `+t+` for the full message or use the non-minified dev environment for full errors and additional helpful warnings.`}function a(e){for(var t=e,n=t;n&&!n.alternate;)(t=n).flags&4098&&(e=t.return),n=t.return;for(;t.return;)t=t.return;return t.tag===3?e:null}function o(e){if(e.tag===13){var t=e.memoizedState;if(t===null&&(e=e.alternate)!==null&&(t=e.memoizedState),t!==null)return t.dehydrated}return null}function s(e){if(e.tag===31){var t=e.memoizedState;if(t===null&&(e=e.alternate)!==null&&(t=e.memoizedState),t!==null)return t.dehydrated}return null}function c(e){if(a(e)!==e)throw Error(i(188))}function l(e){var t=e.alternate;if(!t){if((t=a(e))===null)throw Error(i(188));return t===e?e:null}for(var n=e,r=t;;){var o=n.return;if(o===null)break;var s=o.alternate;if(s===null){if((r=o.return)!==null){n=r;continue}break}if(o.child===s.child){for(s=o.child;s;){if(s===n)return c(o),e;if(s===r)return c(o),t;s=s.sibling}throw Error(i(188))}if(n.return!==r.return)n=o,r=s;else{for(var l=!1,u=o.child;u;){if(u===n){l=!0,n=o,r=s;break}if(u===r){l=!0,r=o,n=s;break}u=u.sibling}if(!l){for(u=s.child;u;){if(u===n){l=!0,n=s,r=o;break}if(u===r){l=!0,r=s,n=o;break}u=u.sibling}if(!l)throw Error(i(189))}}if(n.alternate!==r)throw Error(i(190))}if(n.tag!==3)throw Error(i(188));return n.stateNode.current===n?e:t}function d(e){var t=e.tag;if(t===5||t===26||t===27||t===6)return e;for(e=e.child;e!==null;){if((t=d(e))!==null)return t;e=e.sibling}return null}function f(e,t,n,r,i,a){for(;e!==null;){if((e.tag===5||e.tag===27||e.tag===6)&&n(e,r,i,a)||(e.tag!==22||e.memoizedState===null)&&(t||e.tag!==5&&e.tag!==27)&&f(e.child,t,n,r,i,a))return!0;e=e.sibling}return!1}function p(e){for(e=e.return;e!==null;){if(e.tag===3||e.tag===5||e.tag===27)return e;e=e.return}return null}function m(e){var t=!1;for(e=e.return;e!==null&&(e.tag===4&&(t=!0),e.tag!==3&&e.tag!==5&&e.tag!==27);)e=e.return;return t}function h(e){var t=[null,null],n=p(e);return n===null||g(t,e,n.child,{foundSelf:!1}),t}function g(e,t,n,r){for(;n!==null;){if(n===t)r.foundSelf=!0;else if(n.tag===5||n.tag===27||n.tag===6){if(r.foundSelf)return e[1]=n,!0;e[0]=n}else if((n.tag!==22||n.memoizedState===null)&&g(e,t,n.child,r))return!0;n=n.sibling}return!1}function _(e){switch(e.tag){case 5:case 27:case 6:return e.stateNode;case 3:return e.stateNode.containerInfo;default:throw Error(i(559))}}var v=null,y=null;function b(e,t,n){return e===n||e===t&&(v=e,!0)}function x(e,t,n){return e===n?(y=e,!1):e===t&&(y!==null&&(v=e),!0)}function S(e){if(e===null)return null;do e=e===null?null:e.return;while(e&&e.tag!==5&&e.tag!==27&&e.tag!==3);return e||null}function C(e,t,n){for(var r=0,i=e;i;i=n(i))r++;i=0;for(var a=t;a;a=n(a))i++;for(;0<r-i;)e=n(e),r--;for(;0<i-r;)t=n(t),i--;for(;r--;){if(e===t||t!==null&&e===t.alternate)return e;e=n(e),t=n(t)}return null}var w=Object.assign,T=Symbol.for(`react.element`),E=Symbol.for(`react.transitional.element`),D=Symbol.for(`react.portal`),O=Symbol.for(`react.fragment`),k=Symbol.for(`react.strict_mode`),A=Symbol.for(`react.profiler`),j=Symbol.for(`react.consumer`),M=Symbol.for(`react.context`),ee=Symbol.for(`react.forward_ref`),N=Symbol.for(`react.suspense`),te=Symbol.for(`react.suspense_list`),ne=Symbol.for(`react.memo`),P=Symbol.for(`react.lazy`),re=Symbol.for(`react.activity`),ie=Symbol.for(`react.legacy_hidden`),F=Symbol.for(`react.memo_cache_sentinel`),ae=Symbol.for(`react.view_transition`),oe=Symbol.for(`react.recoverable`),se=Symbol.iterator;function ce(e){return typeof e!=`object`||!e?null:typeof(e=se&&e[se]||e[`@@iterator`])==`function`?e:null}var le=Symbol.for(`react.client.reference`);function ue(e){if(e==null)return null;if(typeof e==`function`)return e.$$typeof===le?null:e.displayName||e.name||null;if(typeof e==`string`)return e;switch(e){case O:return`Fragment`;case A:return`Profiler`;case k:return`StrictMode`;case N:return`Suspense`;case te:return`SuspenseList`;case re:return`Activity`;case ae:return`ViewTransition`}if(typeof e==`object`)switch(e.$$typeof){case D:return`Portal`;case M:return e.displayName||`Context`;case j:return(e._context.displayName||`Context`)+`.Consumer`;case ee:var t=e.render;return e=e.displayName,e||=(e=t.displayName||t.name||``)===``?`ForwardRef`:`ForwardRef(`+e+`)`;case ne:return(t=e.displayName||null)===null?ue(e.type)||`Memo`:t;case P:t=e._payload,e=e._init;try{return ue(e(t))}catch{}}return null}var de=Array.isArray,I=n.__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE,L=r.__DOM_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE,fe={pending:!1,data:null,method:null,action:null},pe=[],me=-1;function he(e){return{current:e}}function ge(e){0>me||(e.current=pe[me],pe[me]=null,me--)}function R(e,t){me++,pe[me]=e.current,e.current=t}var _e=he(null),ve=he(null),ye=he(null),be=he(null);function xe(e,t){switch(R(ye,t),R(ve,e),R(_e,null),t.nodeType){case 9:case 11:e=(e=t.documentElement)&&(e=e.namespaceURI)?ib(e):0;break;default:if(e=t.tagName,t=t.namespaceURI)t=ib(t),e=ab(t,e);else switch(e){case`svg`:e=1;break;case`math`:e=2;break;default:e=0}}ge(_e),R(_e,e)}function Se(){ge(_e),ge(ve),ge(ye)}function Ce(e){var t=e.memoizedState;t!==null&&(_5._currentValue=t.memoizedState,R(be,e)),t=_e.current;var n=ab(t,e.type);t!==n&&(R(ve,e),R(_e,n))}function we(e){ve.current===e&&(ge(_e),ge(ve)),be.current===e&&(ge(be),_5._currentValue=fe)}var Te,Ee;function et(e){if(Te===void 0)try{throw Error()}catch(e){var t=e.stack.trim().match(/\n( *(at )?)/);Te=t&&t[1]||``,Ee=-1<e.stack.indexOf(`
    at`)?` (<anonymous>)`:-1<e.stack.indexOf(`@`)?`@unknown:0:0`:``}return`
`+Te+e+Ee}var tt=!1;function nt(e,t){if(!e||tt)return``;tt=!0;var n=Error.prepareStackTrace;Error.prepareStackTrace=void 0;try{var r={DetermineComponentFrameRoot:function(){try{if(t){var n=function(){throw Error()};if(Object.defineProperty(n.prototype,"props",{set:function(){throw Error()}}),typeof Reflect==`object`&&Reflect.construct){try{Reflect.construct(n,[])}catch(e){var r=e}Reflect.construct(e,[],n)}else{try{n.call()}catch(e){r=e}n=!1;try{var i=Object.getOwnPropertyDescriptor(e.prototype,`props`);Object.defineProperty(e.prototype,"props",{configurable:!0,set:function(){throw Error()}}),n=!0,new e}finally{n&&(i===void 0?delete e.prototype.props:Object.defineProperty(e.prototype,"props",i))}}}else{try{throw Error()}catch(e){r=e}(n=e())&&typeof n.catch==`function`&&n.catch(function(){})}}catch(e){if(e&&r&&typeof e.stack==`string`)return[e.stack,r.stack]}return[null,null]}};r.DetermineComponentFrameRoot.displayName=`DetermineComponentFrameRoot`;var i=Object.getOwnPropertyDescriptor(r.DetermineComponentFrameRoot,`name`);i&&i.configurable&&Object.defineProperty(r.DetermineComponentFrameRoot,"name",{value:`DetermineComponentFrameRoot`});var a=r.DetermineComponentFrameRoot(),o=a[0],s=a[1];if(o&&s){var c=o.split(`
`),l=s.split(`
`);for(i=r=0;r<c.length&&!c[r].includes(`DetermineComponentFrameRoot`);)r++;for(;i<l.length&&!l[i].includes(`DetermineComponentFrameRoot`);)i++;if(r===c.length||i===l.length)for(r=c.length-1,i=l.length-1;1<=r&&0<=i&&c[r]!==l[i];)i--;for(;1<=r&&0<=i;r--,i--)if(c[r]!==l[i]){if(r!==1||i!==1)do if(r--,i--,0>i||c[r]!==l[i]){var u=`
`+c[r].replace(` at new `,` at `);return e.displayName&&u.includes(`<anonymous>`)&&(u=u.replace(`<anonymous>`,e.displayName)),u}while(1<=r&&0<=i);break}}}finally{tt=!1,Error.prepareStackTrace=n}return(n=e?e.displayName||e.name:``)?et(n):``}function rt(e,t){switch(e.tag){case 26:case 27:case 5:return et(e.type);case 16:return et(`Lazy`);case 13:return e.child!==t&&t!==null?et(`Suspense Fallback`):et(`Suspense`);case 19:return et(`SuspenseList`);case 0:case 15:return nt(e.type,!1);case 11:return nt(e.type.render,!1);case 1:return nt(e.type,!0);case 31:return et(`Activity`);case 30:return et(`ViewTransition`);default:return``}}function it(e){try{var t=``,n=null;do t+=rt(e,n),n=e,e=e.return;while(e);return t}catch(e){return`
Error generating stack: `+e.message+`
`+e.stack}}var at=Object.prototype.hasOwnProperty,ot=t.unstable_scheduleCallback,st=t.unstable_cancelCallback,ct=t.unstable_shouldYield,lt=t.unstable_requestPaint,ut=t.unstable_now,dt=t.unstable_getCurrentPriorityLevel,ft=t.unstable_ImmediatePriority,pt=t.unstable_UserBlockingPriority,mt=t.unstable_NormalPriority,ht=t.unstable_LowPriority,gt=t.unstable_IdlePriority,_t=t.log,vt=t.unstable_setDisableYieldValue,yt=null,bt=null;function xt(e){if(typeof _t==`function`&&vt(e),bt&&typeof bt.setStrictMode==`function`)try{bt.setStrictMode(yt,e)}catch{}}var St=Math.clz32?Math.clz32:function(e){return(e>>>=0)==0?32:31-(Ct(e)/Tt|0)|0},Ct=Math.log,Tt=Math.LN2,en=256,tn=262144,nn=4194304;function rn(e){var t=e&42;if(t!==0)return t;switch(e&-e){case 1:return 1;case 2:return 2;case 4:return 4;case 8:return 8;case 16:return 16;case 32:return 32;case 64:return 64;case 128:return 128;case 256:case 512:case 1024:case 2048:case 4096:case 8192:case 16384:case 32768:case 65536:case 131072:return e&-e;case 262144:case 524288:case 1048576:case 2097152:return e&3932160;case 4194304:case 8388608:case 16777216:case 33554432:return e&62914560;case 67108864:return 67108864;case 0x8000000:return 0x8000000;case 268435456:return 268435456;case 536870912:return 536870912;case 0x40000000:return 0;default:return e}}function an(e,t,n){var r=e.pendingLanes;if(r===0)return 0;var i=0,a=e.suspendedLanes,o=e.pingedLanes;e=e.warmLanes;var s=r&0x7ffffff;return s===0?(s=r&~a)===0?o===0?n||(n=r&~e)!==0&&(i=rn(n)):i=rn(o):i=rn(s):(r=s&~a)===0?(o&=s)===0?n||(n=s&~e)!==0&&(i=rn(n)):i=rn(o):i=rn(r),i===0?0:t!==0&&t!==i&&(t&a)===0&&(a=i&-i,n=t&-t,a>=n||a===32&&n&4194048)?t:i}function on(e,t){return(e.pendingLanes&~(e.suspendedLanes&~e.pingedLanes)&t)===0}function sn(e,t){t&8&&(t|=t&32);var n=e.entangledLanes;if(n!==0)for(e=e.entanglements,n&=t;0<n;){var r=31-St(n),i=1<<r;t|=e[r],n&=~i}return t}function cn(e,t){switch(e){case 1:case 2:case 4:case 8:case 64:return t+250;case 16:case 32:case 128:case 256:case 512:case 1024:case 2048:case 4096:case 8192:case 16384:case 32768:case 65536:case 131072:case 262144:case 524288:case 1048576:case 2097152:return t+5e3;default:return-1}}function ln(){var e=nn;return!((nn<<=1)&62914560)&&(nn=4194304),e}function z(e){for(var t=[],n=0;31>n;n++)t.push(e);return t}function un(e,t){e.pendingLanes|=t,t!==268435456&&(e.suspendedLanes=0,e.pingedLanes=0,e.warmLanes=0)}function dn(e,t,n,r,i,a){var o=e.pendingLanes;e.pendingLanes=n,e.suspendedLanes=0,e.pingedLanes=0,e.warmLanes=0,e.expiredLanes&=n,e.entangledLanes&=n,e.errorRecoveryDisabledLanes&=n,e.shellSuspendCounter=0;var s=e.entanglements,c=e.expirationTimes,l=e.hiddenUpdates;for(n=o&~n;0<n;){var u=31-St(n),d=1<<u;s[u]=0,c[u]=-1;var f=l[u];if(f!==null)for(l[u]=null,u=0;u<f.length;u++){var p=f[u];p!==null&&(p.lane&=-536870913)}n&=~d}r!==0&&fn(e,r,0),a!==0&&i===0&&e.tag!==0&&(e.suspendedLanes|=a&~(o&~t))}function fn(e,t,n){e.pendingLanes|=t,e.suspendedLanes&=~t;var r=31-St(t);e.entangledLanes|=t,e.entanglements[r]=e.entanglements[r]|0x40000000|n&261930}function pn(e,t){var n=e.entangledLanes|=t;for(e=e.entanglements;n;){var r=31-St(n),i=1<<r;i&t|e[r]&t&&(e[r]|=t),n&=~i}}function mn(e,t){var n=t&-t;return((n=n&42?1:hn(n))&(e.suspendedLanes|t))===0?n:0}function hn(e){switch(e){case 2:e=1;break;case 8:e=4;break;case 32:e=16;break;case 256:case 512:case 1024:case 2048:case 4096:case 8192:case 16384:case 32768:case 65536:case 131072:case 262144:case 524288:case 1048576:case 2097152:case 4194304:case 8388608:case 16777216:case 33554432:e=128;break;case 268435456:e=0x8000000;break;default:e=0}return e}function gn(e){return e&=-e,2<e?8<e?e&0x7ffffff?32:268435456:8:2}function _n(){var e=L.p;return e===0?(e=window.event)===void 0?32:a7(e.type):e}function vn(e,t){var n=L.p;try{return L.p=e,t()}finally{L.p=n}}var yn=Math.random().toString(36).slice(2),bn=`__reactFiber$`+yn,xn=`__reactProps$`+yn,Sn=`__reactContainer$`+yn,B=`__reactEvents$`+yn,Cn=`__reactListeners$`+yn,wn=`__reactHandles$`+yn,Tn=`__reactResources$`+yn,En=`__reactMarker$`+yn,er=`__reactLoad$`+yn;function tr(e){delete e[bn],delete e[xn],delete e[Cn],delete e[wn]}function nr(e){var t;if(t=e[bn])return t;for(var n=e.parentNode;n;){if(t=n[Sn]||n[bn]){if(n=t.alternate,t.child!==null||n!==null&&n.child!==null)for(e=ax(e);e!==null;){if(n=e[bn])return n;e=ax(e)}return t}e=n,n=e.parentNode}return null}function rr(e){if(e=e[bn]||e[Sn]){var t=e.tag;if(t===5||t===6||t===13||t===31||t===26||t===27||t===3)return e}return null}function ir(e){var t=e.tag;if(t===5||t===26||t===27||t===6)return e.stateNode;throw Error(i(33))}function ar(e){var t=e[Tn];return t||=e[Tn]={hoistableStyles:new Map,hoistableScripts:new Map}}function or(e){e[En]=!0}function sr(e){e[er]=void 0}var cr=new Set,lr={};function ur(e,t){dr(e,t),dr(e+`Capture`,t)}function dr(e,t){for(lr[e]=t,e=0;e<t.length;e++)cr.add(t[e])}var fr=RegExp(`^[:A-Z_a-z\\u00C0-\\u00D6\\u00D8-\\u00F6\\u00F8-\\u02FF\\u0370-\\u037D\\u037F-\\u1FFF\\u200C-\\u200D\\u2070-\\u218F\\u2C00-\\u2FEF\\u3001-\\uD7FF\\uF900-\\uFDCF\\uFDF0-\\uFFFD][:A-Z_a-z\\u00C0-\\u00D6\\u00D8-\\u00F6\\u00F8-\\u02FF\\u0370-\\u037D\\u037F-\\u1FFF\\u200C-\\u200D\\u2070-\\u218F\\u2C00-\\u2FEF\\u3001-\\uD7FF\\uF900-\\uFDCF\\uFDF0-\\uFFFD\\-.0-9\\u00B7\\u0300-\\u036F\\u203F-\\u2040]*$`),pr={},mr={};function hr(e){return at.call(mr,e)?!0:at.call(pr,e)?!1:fr.test(e)?mr[e]=!0:(pr[e]=!0,!1)}var V=!1;function gr(){var e=V;return V=!1,e}function _r(e,t,n){if(hr(t)){if(n===null)e.removeAttribute(t);else{switch(typeof n){case`undefined`:case`function`:case`symbol`:e.removeAttribute(t);return;case`boolean`:var r=t.toLowerCase().slice(0,5);if(r!==`data-`&&r!==`aria-`){e.removeAttribute(t);return}}e.setAttribute(t,n)}}}function vr(e,t,n){if(n===null)e.removeAttribute(t);else{switch(typeof n){case`undefined`:case`function`:case`symbol`:case`boolean`:e.removeAttribute(t);return}e.setAttribute(t,n)}}function yr(e,t,n,r){if(r===null)e.removeAttribute(n);else{switch(typeof r){case`undefined`:case`function`:case`symbol`:case`boolean`:e.removeAttribute(n);return}e.setAttributeNS(t,n,r)}}function br(e){switch(typeof e){case`bigint`:case`boolean`:case`number`:case`string`:case`undefined`:case`object`:return e;default:return``}}function xr(e){var t=e.type;return(e=e.nodeName)&&e.toLowerCase()===`input`&&(t===`checkbox`||t===`radio`)}function Sr(e,t,n){var r=Object.getOwnPropertyDescriptor(e.constructor.prototype,t);if(!e.hasOwnProperty(t)&&r!==void 0&&typeof r.get==`function`&&typeof r.set==`function`){var i=r.get,a=r.set;return Object.defineProperty(e,t,{configurable:!0,get:function(){return i.call(this)},set:function(e){n=``+e,a.call(this,e)}}),Object.defineProperty(e,t,{enumerable:r.enumerable}),{getValue:function(){return n},setValue:function(e){n=``+e},stopTracking:function(){e._valueTracker=null,delete e[t]}}}}function Cr(e){if(!e._valueTracker){var t=xr(e)?`checked`:`value`;e._valueTracker=Sr(e,t,``+e[t])}}function wr(e){if(!e)return!1;var t=e._valueTracker;if(!t)return!0;var n=t.getValue(),r=``;return e&&(r=xr(e)?e.checked?`true`:`false`:e.value),(e=r)!==n&&(t.setValue(e),!0)}var Tr=/[\n"\\]/g;function Er(e){return e.replace(Tr,function(e){return`\\`+e.charCodeAt(0).toString(16)+` `})}function ei(e,t,n,r,i,a,o,s){e.name=``,o!=null&&typeof o!=`function`&&typeof o!=`symbol`&&typeof o!=`boolean`?e.type=o:e.removeAttribute(`type`),t==null?o!==`submit`&&o!==`reset`||e.removeAttribute(`value`):o===`number`?(t===0&&e.value===``||e.value!=t)&&(e.value=``+br(t)):e.value!==``+br(t)&&(e.value=``+br(t)),t==null?n==null?r!=null&&e.removeAttribute(`value`):ni(e,br(n)):o===`number`&&e.value==t?ni(e,br(e.value)):ni(e,br(t)),i==null&&a!=null&&(e.defaultChecked=!!a),i!=null&&(e.checked=i&&typeof i!=`function`&&typeof i!=`symbol`),s!=null&&typeof s!=`function`&&typeof s!=`symbol`&&typeof s!=`boolean`?e.name=``+br(s):e.removeAttribute(`name`)}function ti(e,t,n,r,i,a,o,s){if(a!=null&&typeof a!=`function`&&typeof a!=`symbol`&&typeof a!=`boolean`&&(e.type=a),t!=null||n!=null){if(!(a!==`submit`&&a!==`reset`||t!=null)){Cr(e);return}n=n==null?``:``+br(n),t=t==null?n:``+br(t),s||t===e.value||(e.value=t),e.defaultValue=t}r??=i,r=typeof r!=`function`&&typeof r!=`symbol`&&!!r,e.checked=s?e.checked:!!r,e.defaultChecked=!!r,o!=null&&typeof o!=`function`&&typeof o!=`symbol`&&typeof o!=`boolean`&&(e.name=o),Cr(e)}function ni(e,t){e.defaultValue!==``+t&&(e.defaultValue=``+t)}function ri(e,t,n,r){if(e=e.options,t){t={};for(var i=0;i<n.length;i++)t[`$`+n[i]]=!0;for(n=0;n<e.length;n++)i=t.hasOwnProperty(`$`+e[n].value),e[n].selected!==i&&(e[n].selected=i),i&&r&&(e[n].defaultSelected=!0)}else{for(n=``+br(n),t=null,i=0;i<e.length;i++){if(e[i].value===n){e[i].selected=!0,r&&(e[i].defaultSelected=!0);return}t!==null||e[i].disabled||(t=e[i])}t!==null&&(t.selected=!0)}}function ii(e,t,n){t!=null&&((t=``+br(t))!==e.value&&(e.value=t),n==null)?e.defaultValue!==t&&(e.defaultValue=t):e.defaultValue=n==null?``:``+br(n)}function ai(e,t,n,r){if(t==null){if(r!=null){if(n!=null)throw Error(i(92));if(de(r)){if(1<r.length)throw Error(i(93));r=r[0]}n=r}t=n??=``}n=br(t),e.defaultValue=n,(r=e.textContent)===n&&r!==``&&r!==null&&(e.value=r),Cr(e)}function oi(e,t){if(t){var n=e.firstChild;if(n&&n===e.lastChild&&n.nodeType===3){n.nodeValue=t;return}}e.textContent=t}var si=new Set(`animationIterationCount aspectRatio borderImageOutset borderImageSlice borderImageWidth boxFlex boxFlexGroup boxOrdinalGroup columnCount columns flex flexGrow flexPositive flexShrink flexNegative flexOrder gridArea gridRow gridRowEnd gridRowSpan gridRowStart gridColumn gridColumnEnd gridColumnSpan gridColumnStart fontWeight lineClamp lineHeight opacity order orphans scale tabSize widows zIndex zoom fillOpacity floodOpacity stopOpacity strokeDasharray strokeDashoffset strokeMiterlimit strokeOpacity strokeWidth MozAnimationIterationCount MozBoxFlex MozBoxFlexGroup MozLineClamp msAnimationIterationCount msFlex msZoom msFlexGrow msFlexNegative msFlexOrder msFlexPositive msFlexShrink msGridColumn msGridColumnSpan msGridRow msGridRowSpan WebkitAnimationIterationCount WebkitBoxFlex WebKitBoxFlexGroup WebkitBoxOrdinalGroup WebkitColumnCount WebkitColumns WebkitFlex WebkitFlexGrow WebkitFlexPositive WebkitFlexShrink WebkitLineClamp`.split(` `));function ci(e,t,n){var r=t.indexOf(`--`)===0;n==null||typeof n==`boolean`||n===``?r?e.setProperty(t,``):t===`float`?e.cssFloat=``:e[t]=``:r?e.setProperty(t,n):typeof n!=`number`||n===0||si.has(t)?t===`float`?e.cssFloat=n:e[t]=(``+n).trim():e[t]=n+`px`}function li(e,t,n){if(t!=null&&typeof t!=`object`)throw Error(i(62));if(e=e.style,n!=null){for(var r in n)!n.hasOwnProperty(r)||t!=null&&t.hasOwnProperty(r)||(r.indexOf(`--`)===0?e.setProperty(r,``):r===`float`?e.cssFloat=``:e[r]=``,V=!0);for(var a in t)r=t[a],t.hasOwnProperty(a)&&n[a]!==r&&(ci(e,a,r),V=!0)}else for(var o in t)t.hasOwnProperty(o)&&ci(e,o,t[o])}function ui(e){if(e.indexOf(`-`)===-1)return!1;switch(e){case`annotation-xml`:case`color-profile`:case`font-face`:case`font-face-src`:case`font-face-uri`:case`font-face-format`:case`font-face-name`:case`missing-glyph`:return!1;default:return!0}}var di=new Map([[`acceptCharset`,`accept-charset`],[`htmlFor`,`for`],[`httpEquiv`,`http-equiv`],[`crossOrigin`,`crossorigin`],[`accentHeight`,`accent-height`],[`alignmentBaseline`,`alignment-baseline`],[`arabicForm`,`arabic-form`],[`baselineShift`,`baseline-shift`],[`capHeight`,`cap-height`],[`clipPath`,`clip-path`],[`clipRule`,`clip-rule`],[`colorInterpolation`,`color-interpolation`],[`colorInterpolationFilters`,`color-interpolation-filters`],[`colorProfile`,`color-profile`],[`colorRendering`,`color-rendering`],[`dominantBaseline`,`dominant-baseline`],[`enableBackground`,`enable-background`],[`fillOpacity`,`fill-opacity`],[`fillRule`,`fill-rule`],[`floodColor`,`flood-color`],[`floodOpacity`,`flood-opacity`],[`fontFamily`,`font-family`],[`fontSize`,`font-size`],[`fontSizeAdjust`,`font-size-adjust`],[`fontStretch`,`font-stretch`],[`fontStyle`,`font-style`],[`fontVariant`,`font-variant`],[`fontWeight`,`font-weight`],[`glyphName`,`glyph-name`],[`glyphOrientationHorizontal`,`glyph-orientation-horizontal`],[`glyphOrientationVertical`,`glyph-orientation-vertical`],[`horizAdvX`,`horiz-adv-x`],[`horizOriginX`,`horiz-origin-x`],[`imageRendering`,`image-rendering`],[`letterSpacing`,`letter-spacing`],[`lightingColor`,`lighting-color`],[`markerEnd`,`marker-end`],[`markerMid`,`marker-mid`],[`markerStart`,`marker-start`],[`maskType`,`mask-type`],[`overlinePosition`,`overline-position`],[`overlineThickness`,`overline-thickness`],[`paintOrder`,`paint-order`],[`panose-1`,`panose-1`],[`pointerEvents`,`pointer-events`],[`renderingIntent`,`rendering-intent`],[`shapeRendering`,`shape-rendering`],[`stopColor`,`stop-color`],[`stopOpacity`,`stop-opacity`],[`strikethroughPosition`,`strikethrough-position`],[`strikethroughThickness`,`strikethrough-thickness`],[`strokeDasharray`,`stroke-dasharray`],[`strokeDashoffset`,`stroke-dashoffset`],[`strokeLinecap`,`stroke-linecap`],[`strokeLinejoin`,`stroke-linejoin`],[`strokeMiterlimit`,`stroke-miterlimit`],[`strokeOpacity`,`stroke-opacity`],[`strokeWidth`,`stroke-width`],[`textAnchor`,`text-anchor`],[`textDecoration`,`text-decoration`],[`textRendering`,`text-rendering`],[`transformOrigin`,`transform-origin`],[`underlinePosition`,`underline-position`],[`underlineThickness`,`underline-thickness`],[`unicodeBidi`,`unicode-bidi`],[`unicodeRange`,`unicode-range`],[`unitsPerEm`,`units-per-em`],[`vAlphabetic`,`v-alphabetic`],[`vHanging`,`v-hanging`],[`vIdeographic`,`v-ideographic`],[`vMathematical`,`v-mathematical`],[`vectorEffect`,`vector-effect`],[`vertAdvY`,`vert-adv-y`],[`vertOriginX`,`vert-origin-x`],[`vertOriginY`,`vert-origin-y`],[`wordSpacing`,`word-spacing`],[`writingMode`,`writing-mode`],[`xmlnsXlink`,`xmlns:xlink`],[`xHeight`,`x-height`]]),fi=/^[\u0000-\u001F ]*j[\r\n\t]*a[\r\n\t]*v[\r\n\t]*a[\r\n\t]*s[\r\n\t]*c[\r\n\t]*r[\r\n\t]*i[\r\n\t]*p[\r\n\t]*t[\r\n\t]*:/i;function pi(e){return fi.test(``+e)?`javascript:throw new Error('React has blocked a javascript: URL as a security precaution.')`:e}function mi(){}var hi=null;function gi(e){return(e=e.target||e.srcElement||window).correspondingUseElement&&(e=e.correspondingUseElement),e.nodeType===3?e.parentNode:e}var _i=null,vi=null;function yi(e){var t=rr(e);if(t&&(e=t.stateNode)){var n=e[xn]||null;switch(e=t.stateNode,t.type){case`input`:if(ei(e,n.value,n.defaultValue,n.defaultValue,n.checked,n.defaultChecked,n.type,n.name),t=n.name,n.type===`radio`&&t!=null){for(n=e;n.parentNode;)n=n.parentNode;for(n=n.querySelectorAll(`input[name="`+Er(``+t)+`"][type="radio"]`),t=0;t<n.length;t++){var r=n[t];if(r!==e&&r.form===e.form){var a=r[xn]||null;if(!a)throw Error(i(90));ei(r,a.value,a.defaultValue,a.defaultValue,a.checked,a.defaultChecked,a.type,a.name)}}for(t=0;t<n.length;t++)(r=n[t]).form===e.form&&wr(r)}break;case`textarea`:ii(e,n.value,n.defaultValue);break;case`select`:(t=n.value)!=null&&ri(e,!!n.multiple,t,!1)}}}var bi=!1;function xi(e,t,n){if(bi)return e(t,n);bi=!0;try{return e(t)}finally{if(bi=!1,(_i!==null||vi!==null)&&(c4(),_i&&(t=_i,e=vi,vi=_i=null,yi(t),e)))for(t=0;t<e.length;t++)yi(e[t])}}function H(e,t){var n=e.stateNode;if(n===null)return null;var r=n[xn]||null;if(r===null)return null;switch(n=r[t],t){case`onClick`:case`onClickCapture`:case`onDoubleClick`:case`onDoubleClickCapture`:case`onMouseDown`:case`onMouseDownCapture`:case`onMouseMove`:case`onMouseMoveCapture`:case`onMouseUp`:case`onMouseUpCapture`:case`onMouseEnter`:(r=!r.disabled)||(e=e.type,r=e!==`button`&&e!==`input`&&e!==`select`&&e!==`textarea`),e=!r;break;default:e=!1}if(e)return null;if(n&&typeof n!=`function`)throw Error(i(231,t,typeof n));return n}var Si=typeof window<`u`&&window.document!==void 0&&window.document.createElement!==void 0,Ci=!1;if(Si)try{var wi={};Object.defineProperty(wi,"passive",{get:function(){Ci=!0}}),window.addEventListener(`test`,wi,wi),window.removeEventListener(`test`,wi,wi)}catch{Ci=!1}var Ti=null,Ei=null,ea=null;function ta(){if(ea)return ea;var e,t=Ei,n=t.length,r,i=`value`in Ti?Ti.value:Ti.textContent,a=i.length;for(e=0;e<n&&t[e]===i[e];e++);var o=n-e;for(r=1;r<=o&&t[n-r]===i[a-r];r++);return ea=i.slice(e,1<r?1-r:void 0)}function na(e){var t=e.keyCode;return`charCode`in e?(e=e.charCode)===0&&t===13&&(e=13):e=t,e===10&&(e=13),32<=e||e===13?e:0}function ra(){return!0}function ia(){return!1}function aa(e){function t(t,n,r,i,a){for(var o in this._reactName=t,this._targetInst=r,this.type=n,this.nativeEvent=i,this.target=a,this.currentTarget=null,e)e.hasOwnProperty(o)&&(t=e[o],this[o]=t?t(i):i[o]);return this.isDefaultPrevented=(i.defaultPrevented==null?!1===i.returnValue:i.defaultPrevented)?ra:ia,this.isPropagationStopped=ia,this}return w(t.prototype,{preventDefault:function(){this.defaultPrevented=!0;var e=this.nativeEvent;e&&(e.preventDefault?e.preventDefault():typeof e.returnValue!=`unknown`&&(e.returnValue=!1),this.isDefaultPrevented=ra)},stopPropagation:function(){var e=this.nativeEvent;e&&(e.stopPropagation?e.stopPropagation():typeof e.cancelBubble!=`unknown`&&(e.cancelBubble=!0),this.isPropagationStopped=ra)},persist:function(){},isPersistent:ra}),t}var oa={eventPhase:0,bubbles:0,cancelable:0,timeStamp:function(e){return e.timeStamp||Date.now()},defaultPrevented:0,isTrusted:0},sa=aa(oa),ca=w({},oa,{view:0,detail:0}),la=aa(ca),ua,da,fa,pa=w({},ca,{screenX:0,screenY:0,clientX:0,clientY:0,pageX:0,pageY:0,ctrlKey:0,shiftKey:0,altKey:0,metaKey:0,getModifierState:wa,button:0,buttons:0,relatedTarget:function(e){return e.relatedTarget===void 0?e.fromElement===e.srcElement?e.toElement:e.fromElement:e.relatedTarget},movementX:function(e){return`movementX`in e?e.movementX:(e!==fa&&(fa&&e.type===`mousemove`?(ua=e.screenX-fa.screenX,da=e.screenY-fa.screenY):da=ua=0,fa=e),ua)},movementY:function(e){return`movementY`in e?e.movementY:da}}),ma=aa(pa),ha=aa(w({},pa,{dataTransfer:0})),ga=aa(w({},ca,{relatedTarget:0})),_a=aa(w({},oa,{animationName:0,elapsedTime:0,pseudoElement:0})),va=aa(w({},oa,{clipboardData:function(e){return`clipboardData`in e?e.clipboardData:window.clipboardData}})),ya=aa(w({},oa,{data:0})),ba={Esc:`Escape`,Spacebar:` `,Left:`ArrowLeft`,Up:`ArrowUp`,Right:`ArrowRight`,Down:`ArrowDown`,Del:`Delete`,Win:`OS`,Menu:`ContextMenu`,Apps:`ContextMenu`,Scroll:`ScrollLock`,MozPrintableKey:`Unidentified`},xa={8:`Backspace`,9:`Tab`,12:`Clear`,13:`Enter`,16:`Shift`,17:`Control`,18:`Alt`,19:`Pause`,20:`CapsLock`,27:`Escape`,32:` `,33:`PageUp`,34:`PageDown`,35:`End`,36:`Home`,37:`ArrowLeft`,38:`ArrowUp`,39:`ArrowRight`,40:`ArrowDown`,45:`Insert`,46:`Delete`,112:`F1`,113:`F2`,114:`F3`,115:`F4`,116:`F5`,117:`F6`,118:`F7`,119:`F8`,120:`F9`,121:`F10`,122:`F11`,123:`F12`,144:`NumLock`,145:`ScrollLock`,224:`Meta`},Sa={Alt:`altKey`,Control:`ctrlKey`,Meta:`metaKey`,Shift:`shiftKey`};function Ca(e){var t=this.nativeEvent;return t.getModifierState?t.getModifierState(e):(e=Sa[e])?!!t[e]:!1}function wa(){return Ca}var Ta=aa(w({},ca,{key:function(e){if(e.key){var t=ba[e.key]||e.key;if(t!==`Unidentified`)return t}return e.type===`keypress`?(e=na(e))===13?`Enter`:String.fromCharCode(e):e.type===`keydown`||e.type===`keyup`?xa[e.keyCode]||`Unidentified`:``},code:0,location:0,ctrlKey:0,shiftKey:0,altKey:0,metaKey:0,repeat:0,locale:0,getModifierState:wa,charCode:function(e){return e.type===`keypress`?na(e):0},keyCode:function(e){return e.type===`keydown`||e.type===`keyup`?e.keyCode:0},which:function(e){return e.type===`keypress`?na(e):e.type===`keydown`||e.type===`keyup`?e.keyCode:0}})),Ea=aa(w({},pa,{pointerId:0,width:0,height:0,pressure:0,tangentialPressure:0,tiltX:0,tiltY:0,twist:0,pointerType:0,isPrimary:0})),eo=aa(w({},oa,{submitter:0})),to=aa(w({},ca,{touches:0,targetTouches:0,changedTouches:0,altKey:0,metaKey:0,ctrlKey:0,shiftKey:0,getModifierState:wa})),no=aa(w({},oa,{propertyName:0,elapsedTime:0,pseudoElement:0})),ro=aa(w({},pa,{deltaX:function(e){return`deltaX`in e?e.deltaX:`wheelDeltaX`in e?-e.wheelDeltaX:0},deltaY:function(e){return`deltaY`in e?e.deltaY:`wheelDeltaY`in e?-e.wheelDeltaY:`wheelDelta`in e?-e.wheelDelta:0},deltaZ:0,deltaMode:0})),io=aa(w({},oa,{newState:0,oldState:0,source:0})),ao=[9,13,27,32],oo=Si&&`CompositionEvent`in window,so=null;Si&&`documentMode`in document&&(so=document.documentMode);var co=Si&&`TextEvent`in window&&!so,lo=Si&&(!oo||so&&8<so&&11>=so),uo=` `,fo=!1;function po(e,t){switch(e){case`keyup`:return ao.indexOf(t.keyCode)!==-1;case`keydown`:return t.keyCode!==229;case`keypress`:case`mousedown`:case`focusout`:return!0;default:return!1}}function mo(e){return typeof(e=e.detail)==`object`&&`data`in e?e.data:null}var ho=!1;function go(e,t){switch(e){case`compositionend`:return mo(t);case`keypress`:return t.which===32?(fo=!0,uo):null;case`textInput`:return(e=t.data)===uo&&fo?null:e;default:return null}}function _o(e,t){if(ho)return e===`compositionend`||!oo&&po(e,t)?(e=ta(),ea=Ei=Ti=null,ho=!1,e):null;switch(e){case`paste`:return null;case`keypress`:if(!(t.ctrlKey||t.altKey||t.metaKey)||t.ctrlKey&&t.altKey){if(t.char&&1<t.char.length)return t.char;if(t.which)return String.fromCharCode(t.which)}return null;case`compositionend`:return lo&&t.locale!==`ko`?null:t.data;default:return null}}var vo={color:!0,date:!0,datetime:!0,"datetime-local":!0,email:!0,month:!0,number:!0,password:!0,range:!0,search:!0,tel:!0,text:!0,time:!0,url:!0,week:!0};function yo(e){var t=e&&e.nodeName&&e.nodeName.toLowerCase();return t===`input`?!!vo[e.type]:t===`textarea`}function bo(e,t,n,r){_i?vi?vi.push(r):vi=[r]:_i=r,t=m6(t,`onChange`),0<t.length&&(n=new sa(`onChange`,`change`,null,n,r),e.push({event:n,listeners:t}))}var xo=null,So=null;function Co(e){s6(e,0)}function wo(e){if(wr(ir(e)))return e}function To(e,t){if(e===`change`)return t}var Eo=!1;if(Si){var es;if(Si){var ts=`oninput`in document;if(!ts){var ns=document.createElement(`div`);ns.setAttribute(`oninput`,`return;`),ts=typeof ns.oninput==`function`}es=ts}else es=!1;Eo=es&&(!document.documentMode||9<document.documentMode)}function rs(){xo&&(xo.detachEvent(`onpropertychange`,is),So=xo=null)}function is(e){if(e.propertyName===`value`&&wo(So)){var t=[];bo(t,So,e,gi(e)),xi(Co,t)}}function as(e,t,n){e===`focusin`?(rs(),xo=t,So=n,xo.attachEvent(`onpropertychange`,is)):e===`focusout`&&rs()}function os(e){if(e===`selectionchange`||e===`keyup`||e===`keydown`)return wo(So)}function ss(e,t){if(e===`click`)return wo(t)}function cs(e,t){if(e===`input`||e===`change`)return wo(t)}var ls=typeof Object.is==`function`?Object.is:function(e,t){return e===t&&(e!==0||1/e==1/t)||e!==e&&t!==t};function us(e,t){if(ls(e,t))return!0;if(typeof e!=`object`||!e||typeof t!=`object`||!t)return!1;var n=Object.keys(e),r=Object.keys(t);if(n.length!==r.length)return!1;for(r=0;r<n.length;r++){var i=n[r];if(!at.call(t,i)||!ls(e[i],t[i]))return!1}return!0}function ds(e){if((e||=typeof document<`u`?document:void 0)===void 0)return null;try{return e.activeElement||e.body}catch{return e.body}}function fs(e){for(;e&&e.firstChild;)e=e.firstChild;return e}function ps(e,t){var n=fs(e);e=0;for(var r;n;){if(n.nodeType===3){if(r=e+n.textContent.length,e<=t&&r>=t)return{node:n,offset:t-e};e=r}e:{for(;n;){if(n.nextSibling){n=n.nextSibling;break e}n=n.parentNode}n=void 0}n=fs(n)}}function ms(e,t){return e&&t?e===t?!0:e&&e.nodeType===3?!1:t&&t.nodeType===3?ms(e,t.parentNode):`contains`in e?e.contains(t):e.compareDocumentPosition?!!(e.compareDocumentPosition(t)&16):!1:!1}function hs(e){e=e!=null&&e.ownerDocument!=null&&e.ownerDocument.defaultView!=null?e.ownerDocument.defaultView:window;for(var t=ds(e.document);t instanceof e.HTMLIFrameElement;){try{var n=typeof t.contentWindow.location.href==`string`}catch{n=!1}if(n)e=t.contentWindow;else break;t=ds(e.document)}return t}function gs(e){var t=e&&e.nodeName&&e.nodeName.toLowerCase();return t&&(t===`input`&&(e.type===`text`||e.type===`search`||e.type===`tel`||e.type===`url`||e.type===`password`)||t===`textarea`||e.contentEditable===`true`)}var _s=Si&&`documentMode`in document&&11>=document.documentMode,vs=null,ys=null,bs=null,xs=!1;function Ss(e,t,n){var r=n.window===n?n.document:n.nodeType===9?n:n.ownerDocument;xs||vs==null||vs!==ds(r)||(r=vs,`selectionStart`in r&&gs(r)?r={start:r.selectionStart,end:r.selectionEnd}:(r=(r.ownerDocument&&r.ownerDocument.defaultView||window).getSelection(),r={anchorNode:r.anchorNode,anchorOffset:r.anchorOffset,focusNode:r.focusNode,focusOffset:r.focusOffset}),bs&&us(bs,r)||(bs=r,r=m6(ys,`onSelect`),0<r.length&&(t=new sa(`onSelect`,`select`,null,t,n),e.push({event:t,listeners:r}),t.target=vs)))}function Cs(e,t){var n={};return n[e.toLowerCase()]=t.toLowerCase(),n[`Webkit`+e]=`webkit`+t,n[`Moz`+e]=`moz`+t,n}var ws={animationend:Cs(`Animation`,`AnimationEnd`),animationiteration:Cs(`Animation`,`AnimationIteration`),animationstart:Cs(`Animation`,`AnimationStart`),transitionrun:Cs(`Transition`,`TransitionRun`),transitionstart:Cs(`Transition`,`TransitionStart`),transitioncancel:Cs(`Transition`,`TransitionCancel`),transitionend:Cs(`Transition`,`TransitionEnd`)},Ts={},Es={};Si&&(Es=document.createElement(`div`).style,`AnimationEvent`in window||(delete ws.animationend.animation,delete ws.animationiteration.animation,delete ws.animationstart.animation),`TransitionEvent`in window||delete ws.transitionend.transition);function ec(e){if(Ts[e])return Ts[e];if(!ws[e])return e;var t=ws[e],n;for(n in t)if(t.hasOwnProperty(n)&&n in Es)return Ts[e]=t[n];return e}var tc=ec(`animationend`),nc=ec(`animationiteration`),rc=ec(`animationstart`),ic=ec(`transitionrun`),ac=ec(`transitionstart`),oc=ec(`transitioncancel`),sc=ec(`transitionend`),cc=new Map,lc=`abort auxClick beforeToggle cancel canPlay canPlayThrough click close contextMenu copy cut drag dragEnd dragEnter dragExit dragLeave dragOver dragStart drop durationChange emptied encrypted ended error fullscreenChange fullscreenError gotPointerCapture input invalid keyDown keyPress keyUp load loadedData loadedMetadata loadStart lostPointerCapture mouseDown mouseMove mouseOut mouseOver mouseUp paste pause play playing pointerCancel pointerDown pointerMove pointerOut pointerOver pointerUp progress rateChange reset resize seeked seeking stalled submit suspend timeUpdate touchCancel touchEnd touchStart volumeChange scroll toggle touchMove waiting wheel`.split(` `);lc.push(`scrollEnd`);function uc(e,t){cc.set(e,t),ur(t,[e])}var dc=0;function fc(e,t){if(e.name!=null&&e.name!==`auto`)return e.name;if(t.autoName!==null)return t.autoName;e=g2.identifierPrefix;var n=dc++;return e=`_`+e+`t_`+n.toString(32)+`_`,t.autoName=e}function pc(e){if(e==null||typeof e==`string`)return e;var t=null,n=w2;if(n!==null)for(var r=0;r<n.length;r++){var i=e[n[r]];if(i!=null){if(i===`none`)return`none`;t=t==null?i:t+(` `+i)}}return t??e.default}function mc(e,t){return e=pc(e),(t=pc(t))==null?e===`auto`?null:e:t===`auto`?null:t}var hc=typeof reportError==`function`?reportError:function(e){if(typeof window==`object`&&typeof window.ErrorEvent==`function`){var t=new window.ErrorEvent(`error`,{bubbles:!0,cancelable:!0,message:typeof e==`object`&&e&&typeof e.message==`string`?String(e.message):String(e),error:e});if(!window.dispatchEvent(t))return}else if(typeof process==`object`&&typeof process.emit==`function`){process.emit(`uncaughtException`,e);return}console.error(e)},gc=[],_c=0,vc=0;function yc(){for(var e=_c,t=vc=_c=0;t<e;){var n=gc[t];gc[t++]=null;var r=gc[t];gc[t++]=null;var i=gc[t];gc[t++]=null;var a=gc[t];if(gc[t++]=null,r!==null&&i!==null){var o=r.pending;o===null?i.next=i:(i.next=o.next,o.next=i),r.pending=i}a!==0&&Cc(n,i,a)}}function bc(e,t,n,r){gc[_c++]=e,gc[_c++]=t,gc[_c++]=n,gc[_c++]=r,vc|=r,e.lanes|=r,(e=e.alternate)!==null&&(e.lanes|=r)}function xc(e,t,n,r){return bc(e,t,n,r),wc(e)}function Sc(e,t){return bc(e,null,null,t),wc(e)}function Cc(e,t,n){e.lanes|=n;var r=e.alternate;r!==null&&(r.lanes|=n);for(var i=!1,a=e.return;a!==null;)a.childLanes|=n,(r=a.alternate)!==null&&(r.childLanes|=n),a.tag===22&&((e=a.stateNode)===null||e._visibility&1||(i=!0)),e=a,a=a.return;return e.tag===3?(a=e.stateNode,i&&t!==null&&(i=31-St(n),e=a.hiddenUpdates,(r=e[i])===null?e[i]=[t]:r.push(t),t.lane=n|536870912),a):null}function wc(e){if(50<T2)throw T2=0,E2=null,Error(i(185));for(var t=e.return;t!==null;)e=t,t=e.return;return e.tag===3?e.stateNode:null}var Tc={};function Ec(e,t,n,r){this.tag=e,this.key=n,this.sibling=this.child=this.return=this.stateNode=this.type=this.elementType=null,this.index=0,this.refCleanup=this.ref=null,this.pendingProps=t,this.dependencies=this.memoizedState=this.updateQueue=this.memoizedProps=null,this.mode=r,this.subtreeFlags=this.flags=0,this.deletions=null,this.childLanes=this.lanes=0,this.alternate=null}function el(e,t,n,r){return new Ec(e,t,n,r)}function tl(e){return!(!(e=e.prototype)||!e.isReactComponent)}function nl(e,t){var n=e.alternate;return n===null?(n=el(e.tag,t,e.key,e.mode),n.elementType=e.elementType,n.type=e.type,n.stateNode=e.stateNode,n.alternate=e,e.alternate=n):(n.pendingProps=t,n.type=e.type,n.flags=0,n.subtreeFlags=0,n.deletions=null),n.flags=e.flags&0x47f00000,n.childLanes=e.childLanes,n.lanes=e.lanes,n.child=e.child,n.memoizedProps=e.memoizedProps,n.memoizedState=e.memoizedState,n.updateQueue=e.updateQueue,t=e.dependencies,n.dependencies=t===null?null:{lanes:t.lanes,firstContext:t.firstContext},n.sibling=e.sibling,n.index=e.index,n.ref=e.ref,n.refCleanup=e.refCleanup,n}function rl(e,t){e.flags&=0x47f00002;var n=e.alternate;return n===null?(e.childLanes=0,e.lanes=t,e.child=null,e.subtreeFlags=0,e.memoizedProps=null,e.memoizedState=null,e.updateQueue=null,e.dependencies=null,e.stateNode=null):(e.childLanes=n.childLanes,e.lanes=n.lanes,e.child=n.child,e.subtreeFlags=0,e.deletions=null,e.memoizedProps=n.memoizedProps,e.memoizedState=n.memoizedState,e.updateQueue=n.updateQueue,e.type=n.type,t=n.dependencies,e.dependencies=t===null?null:{lanes:t.lanes,firstContext:t.firstContext}),e}function il(e,t,n,r,a,o){var s=0;if(typeof(r=e)==`function`)tl(r)&&(s=1);else if(typeof r==`string`)s=r5(e,n,_e.current)?26:e===`html`||e===`head`||e===`body`?27:5;else e:switch(r){case re:return e=el(31,n,t,a),e.elementType=re,e.lanes=o,e;case O:return al(n.children,a,o,t);case k:s=8,a|=24;break;case A:return e=el(12,n,t,a|2),e.elementType=A,e.lanes=o,e;case N:return e=el(13,n,t,a),e.elementType=N,e.lanes=o,e;case te:return e=el(19,n,t,a),e.elementType=te,e.lanes=o,e;case ie:case ae:return e=a|32,e=el(30,n,t,e),e.elementType=ae,e.lanes=o,e.stateNode={autoName:null,paired:null,clones:null,ref:null},e;default:if(typeof r==`object`&&r)switch(r.$$typeof){case M:s=10;break e;case j:s=9;break e;case ee:s=11;break e;case ne:s=14;break e;case P:s=16,r=null;break e}s=29,n=Error(i(130,e===null?`null`:typeof e,``)),r=null}return t=el(s,n,t,a),t.elementType=e,t.type=r,t.lanes=o,t}function al(e,t,n,r){return e=el(7,e,r,t),e.lanes=n,e}function ol(e,t,n){return e=el(6,e,null,t),e.lanes=n,e}function sl(e){var t=el(18,null,null,0);return t.stateNode=e,t}function cl(e,t,n){return t=el(4,e.children===null?[]:e.children,e.key,t),t.lanes=n,t.stateNode={containerInfo:e.containerInfo,pendingChildren:null,implementation:e.implementation},t}var ll=new WeakMap;function ul(e,t){if(typeof e==`object`&&e){var n=ll.get(e);return n===void 0?(t={value:e,source:t,stack:it(t)},ll.set(e,t),t):n}return{value:e,source:t,stack:it(t)}}var dl=[],fl=0,pl=null,ml=0,hl=[],gl=0,_l=null,vl=1,yl=``;function bl(e,t){dl[fl++]=ml,dl[fl++]=pl,pl=e,ml=t}function xl(e,t,n){hl[gl++]=vl,hl[gl++]=yl,hl[gl++]=_l,_l=e;var r=vl;e=yl;var i=32-St(r)-1;r&=~(1<<i),n+=1;var a=32-St(t)+i;if(30<a){var o=i-i%5;a=(r&(1<<o)-1).toString(32),r>>=o,i-=o,vl=1<<32-St(t)+i|n<<i|r,yl=a+e}else vl=1<<a|n<<i|r,yl=e}function Sl(e){e.return!==null&&(bl(e,1),xl(e,1,0))}function Cl(e){for(;e===pl;)pl=dl[--fl],dl[fl]=null,ml=dl[--fl],dl[fl]=null;for(;e===_l;)_l=hl[--gl],hl[gl]=null,yl=hl[--gl],hl[gl]=null,vl=hl[--gl],hl[gl]=null}function wl(e,t){hl[gl++]=vl,hl[gl++]=yl,hl[gl++]=_l,vl=t.id,yl=t.overflow,_l=e}var Tl=null,El=null,U=!1,eu=null,tu=!1,nu=Error(i(519));function ru(e){throw lu(ul(Error(i(418,1<arguments.length&&arguments[1]!==void 0&&arguments[1]?`text`:`HTML`,``)),e)),nu}function iu(e){var t=e.stateNode,n=e.type,r=e.memoizedProps;switch(t[bn]=e,t[xn]=r,n){case`dialog`:$(`cancel`,t),$(`close`,t);break;case`iframe`:case`object`:case`embed`:$(`load`,t);break;case`video`:case`audio`:for(n=0;n<a6.length;n++)$(a6[n],t);break;case`source`:$(`error`,t);break;case`img`:case`image`:case`link`:$(`error`,t),$(`load`,t);break;case`details`:$(`toggle`,t);break;case`input`:$(`invalid`,t),ti(t,r.value,r.defaultValue,r.checked,r.defaultChecked,r.type,r.name,!0);break;case`select`:$(`invalid`,t);break;case`textarea`:$(`invalid`,t),ai(t,r.value,r.defaultValue,r.children)}typeof(n=r.children)!=`string`&&typeof n!=`number`&&typeof n!=`bigint`||t.textContent===``+n||!0===r.suppressHydrationWarning||b6(t.textContent,n)?(r.popover!=null&&($(`beforetoggle`,t),$(`toggle`,t)),r.onScroll!=null&&$(`scroll`,t),r.onScrollEnd!=null&&$(`scrollend`,t),r.onClick!=null&&(t.onclick=mi),t=!0):t=!1,t||ru(e,!0)}function au(e){for(Tl=e.return;Tl;)switch(Tl.tag){case 5:case 31:case 13:tu=!1;return;case 27:case 3:tu=!0;return;default:Tl=Tl.return}}function ou(e){if(e!==Tl)return!1;if(!U)return au(e),U=!0,!1;var t=e.tag,n;if((n=t!==3&&t!==27)&&((n=t===5)&&(n=e.type,n=n===`form`||n===`button`||sb(e.type,e.memoizedProps)),n=!n),n&&El&&ru(e),au(e),t===13){if(e=e.memoizedState,!(e=e===null?null:e.dehydrated))throw Error(i(317));El=ix(e)}else if(t===31){if(e=e.memoizedState,!(e=e===null?null:e.dehydrated))throw Error(i(317));El=ix(e)}else t===27?(t=El,hb(e.type)?(e=rx,rx=null,El=e):El=t):El=Tl?nx(e.stateNode.nextSibling):null;return!0}function su(){El=Tl=null,U=!1}function cu(){var e=eu;return e!==null&&(c2===null?c2=e:c2.push.apply(c2,e),eu=null),e}function lu(e){eu===null?eu=[e]:eu.push(e)}var uu=he(null),du=null,fu=null;function pu(e,t,n){R(uu,t._currentValue),t._currentValue=n}function mu(e){e._currentValue=uu.current,ge(uu)}function hu(e,t,n){for(;e!==null;){var r=e.alternate;if((e.childLanes&t)===t?r!==null&&(r.childLanes&t)!==t&&(r.childLanes|=t):(e.childLanes|=t,r!==null&&(r.childLanes|=t)),e===n)break;e=e.return}}function gu(e,t,n,r){var a=e.child;for(a!==null&&(a.return=e);a!==null;){var o=a.dependencies;if(o!==null){var s=a.child;o=o.firstContext;e:for(;o!==null;){var c=o;o=a;for(var l=0;l<t.length;l++)if(c.context===t[l]){o.lanes|=n,(c=o.alternate)!==null&&(c.lanes|=n),hu(o.return,n,e),r||(s=null);break e}o=c.next}}else if(a.tag===18){if((s=a.return)===null)throw Error(i(341));s.lanes|=n,(o=s.alternate)!==null&&(o.lanes|=n),hu(s,n,e),s=null}else a.tag===13&&a.memoizedState!==null&&a.memoizedState.dehydrated===null?(a.lanes|=n,(s=a.alternate)!==null&&(s.lanes|=n),hu(a.return,n,e),s=a.child,s=s===null?null:s.sibling):s=a.child;if(s!==null)s.return=a;else for(s=a;s!==null;){if(s===e){s=null;break}if((a=s.sibling)!==null){a.return=s.return,s=a;break}s=s.return}a=s}}function _u(e,t,n,r){e=null;for(var a=t,o=!1;a!==null;){if(!o){if(a.flags&524288)o=!0;else if(a.flags&262144)break}if(a.tag===10){var s=a.alternate;if(s===null)throw Error(i(387));if((s=s.memoizedProps)!==null){var c=a.type;ls(a.pendingProps.value,s.value)||(e===null?e=[c]:e.push(c))}}else if(a===be.current){if((s=a.alternate)===null)throw Error(i(387));s.memoizedState.memoizedState!==a.memoizedState.memoizedState&&(e===null?e=[_5]:e.push(_5))}a=a.return}return e!==null&&gu(t,e,n,r),t.flags|=262144,e!==null}function vu(e){for(e=e.firstContext;e!==null;){if(!ls(e.context._currentValue,e.memoizedValue))return!0;e=e.next}return!1}function yu(e){du=e,fu=null,(e=e.dependencies)!==null&&(e.firstContext=null)}function bu(e){return Su(du,e)}function xu(e,t){return du===null&&yu(e),Su(e,t)}function Su(e,t){var n=t._currentValue;if(t={context:t,memoizedValue:n,next:null},fu===null){if(e===null)throw Error(i(308));fu=t,e.dependencies={lanes:0,firstContext:t},e.flags|=524288}else fu=fu.next=t;return n}var Cu=typeof AbortController<`u`?AbortController:function(){var e=[],t=this.signal={aborted:!1,addEventListener:function(t,n){e.push(n)}};this.abort=function(){t.aborted=!0,e.forEach(function(e){return e()})}},wu=t.unstable_scheduleCallback,Tu=t.unstable_NormalPriority,Eu={$$typeof:M,Consumer:null,Provider:null,_currentValue:null,_currentValue2:null,_threadCount:0};function ed(){return{controller:new Cu,data:new Map,refCount:0}}function td(e){e.refCount--,e.refCount===0&&wu(Tu,function(){e.controller.abort()})}function nd(e,t){if(e.pendingLanes&4194048){var n=e.transitionTypes;for(n===null&&(n=e.transitionTypes=[]),e=0;e<t.length;e++){var r=t[e];n.indexOf(r)===-1&&n.push(r)}}}var rd=null,id=null,ad=0,od=0,sd=null;function cd(e,t){if(id===null){var n=id=[];ad=0,od=e6(),sd={status:`pending`,value:void 0,then:function(e){n.push(e)}}}return ad++,t.then(ld,ld),t}function ld(){if(--ad===0&&(rd=null,id!==null)){sd!==null&&(sd.status=`fulfilled`);var e=id;id=null,od=0,sd=null;for(var t=0;t<e.length;t++)(0,e[t])()}}function ud(e,t){var n=[],r={status:`pending`,value:null,reason:null,then:function(e){n.push(e)}};return e.then(function(){r.status=`fulfilled`,r.value=t;for(var e=0;e<n.length;e++)(0,n[e])(t)},function(e){for(r.status=`rejected`,r.reason=e,e=0;e<n.length;e++)(0,n[e])(void 0)}),r}var dd=I.S;I.S=function(e,t){if(d2=ut(),typeof t==`object`&&t&&typeof t.then==`function`&&cd(e,t),rd!==null)for(var n=m3;n!==null;)nd(n,rd),n=n.next;if((n=e.types)!==null){for(var r=m3;r!==null;)nd(r,n),r=r.next;if(od!==0){(r=rd)===null&&(r=rd=[]);for(var i=0;i<n.length;i++){var a=n[i];r.indexOf(a)===-1&&r.push(a)}}}dd!==null&&dd(e,t)};var fd=he(null);function pd(){var e=fd.current;return e===null?Sy.pooledCache:e}function md(e,t){t===null?R(fd,fd.current):R(fd,t.pool)}function hd(){var e=pd();return e===null?null:{parent:Eu._currentValue,pool:e}}var gd=Error(i(460)),_d=Error(i(474)),vd=Error(i(542)),yd={then:function(){}};function bd(e){return(e=e.status)===`fulfilled`||e===`rejected`}function xd(e,t,n){switch((n=e[n])===void 0?e.push(t):n!==t&&(t.then(mi,mi),t=n),t.status){case`fulfilled`:return t.value;case`rejected`:throw e=t.reason,Td(e),e===void 0&&!(`reason`in t)?Error(i(600)):e;default:if(typeof t.status==`string`)t.then(mi,mi);else{if((e=Sy)!==null&&100<e.shellSuspendCounter)throw Error(i(482));e=t,e.status=`pending`,e.then(function(e){if(t.status===`pending`){var n=t;n.status=`fulfilled`,n.value=e}},function(e){if(t.status===`pending`){var n=t;n.status=`rejected`,n.reason=e}})}switch(t.status){case`fulfilled`:return t.value;case`rejected`:throw e=t.reason,Td(e),e}throw Cd=t,gd}}function Sd(e){try{return(0,e._init)(e._payload)}catch(e){throw typeof e==`object`&&e&&typeof e.then==`function`?(Cd=e,gd):e}}var Cd=null;function wd(){if(Cd===null)throw Error(i(459));var e=Cd;return Cd=null,e}function Td(e){if(e===gd||e===vd)throw Error(i(483))}var Ed=null,ef=0;function tf(e){var t=ef;return ef+=1,Ed===null&&(Ed=[]),xd(Ed,e,t)}function nf(e,t){t=t.props.ref,e.ref=t===void 0?null:t}function rf(e,t){throw t.$$typeof===T?Error(i(525)):(e=Object.prototype.toString.call(t),Error(i(31,e===`[object Object]`?`object with keys {`+Object.keys(t).join(`, `)+`}`:e)))}function af(e){function t(t,n){if(e){var r=t.deletions;r===null?(t.deletions=[n],t.flags|=16):r.push(n)}}function n(n,r){if(!e)return null;for(;r!==null;)t(n,r),r=r.sibling;return null}function r(e){for(var t=new Map;e!==null;)e.key===null?t.set(e.index,e):t.set(e.key,e),e=e.sibling;return t}function a(e,t){return e=nl(e,t),e.index=0,e.sibling=null,e}function o(t,n,r){return t.index=r,e?(r=t.alternate)===null?(t.flags|=0x8000002,n):(r=r.index)<n?(t.flags|=2,n):r:(t.flags|=1048576,n)}function s(t){return e&&t.alternate===null&&(t.flags|=0x8000002),t}function c(e,t,n,r){return t===null||t.tag!==6?(t=ol(n,e.mode,r),t.return=e,t):(t=a(t,n),t.return=e,t)}function l(e,t,n,r){var i=n.type;return i===O?(e=d(e,t,n.props.children,r,n.key),nf(e,n),e):t!==null&&(t.elementType===i||typeof i==`object`&&i&&i.$$typeof===P&&Sd(i)===t.type)?(t=a(t,n.props),nf(t,n),t.return=e,t):(t=il(n.type,n.key,n.props,null,e.mode,r),nf(t,n),t.return=e,t)}function u(e,t,n,r){return t===null||t.tag!==4||t.stateNode.containerInfo!==n.containerInfo||t.stateNode.implementation!==n.implementation?(t=cl(n,e.mode,r),t.return=e,t):(t=a(t,n.children||[]),t.return=e,t)}function d(e,t,n,r,i){return t===null||t.tag!==7?(t=al(n,e.mode,r,i),t.return=e,t):(t=a(t,n),t.return=e,t)}function f(e,t,n){if(typeof t==`string`&&t!==``||typeof t==`number`||typeof t==`bigint`)return t=ol(``+t,e.mode,n),t.return=e,t;if(typeof t==`object`&&t){switch(t.$$typeof){case E:return n=il(t.type,t.key,t.props,null,e.mode,n),nf(n,t),n.return=e,n;case D:return t=cl(t,e.mode,n),t.return=e,t;case P:return t=Sd(t),f(e,t,n)}if(de(t)||ce(t))return t=al(t,e.mode,n,null),t.return=e,t;if(typeof t.then==`function`)return f(e,tf(t),n);if(t.$$typeof===M)return f(e,xu(e,t),n);rf(e,t)}return null}function p(e,t,n,r){var i=t===null?null:t.key;if(typeof n==`string`&&n!==``||typeof n==`number`||typeof n==`bigint`)return i===null?c(e,t,``+n,r):null;if(typeof n==`object`&&n){switch(n.$$typeof){case E:return n.key===i?l(e,t,n,r):null;case D:return n.key===i?u(e,t,n,r):null;case P:return n=Sd(n),p(e,t,n,r)}if(de(n)||ce(n))return i===null?d(e,t,n,r,null):null;if(typeof n.then==`function`)return p(e,t,tf(n),r);if(n.$$typeof===M)return p(e,t,xu(e,n),r);rf(e,n)}return null}function m(e,t,n,r,i){if(typeof r==`string`&&r!==``||typeof r==`number`||typeof r==`bigint`)return e=e.get(n)||null,c(t,e,``+r,i);if(typeof r==`object`&&r){switch(r.$$typeof){case E:return e=e.get(r.key===null?n:r.key)||null,l(t,e,r,i);case D:return e=e.get(r.key===null?n:r.key)||null,u(t,e,r,i);case P:return r=Sd(r),m(e,t,n,r,i)}if(de(r)||ce(r))return e=e.get(n)||null,d(t,e,r,i,null);if(typeof r.then==`function`)return m(e,t,n,tf(r),i);if(r.$$typeof===M)return m(e,t,n,xu(t,r),i);rf(t,r)}return null}function h(i,a,s,c){for(var l=null,u=null,d=a,h=a=0,g=null;d!==null&&h<s.length;h++){d.index>h?(g=d,d=null):g=d.sibling;var _=p(i,d,s[h],c);if(_===null){d===null&&(d=g);break}e&&d&&_.alternate===null&&t(i,d),a=o(_,a,h),u===null?l=_:u.sibling=_,u=_,d=g}if(h===s.length)return n(i,d),U&&bl(i,h),l;if(d===null){for(;h<s.length;h++)(d=f(i,s[h],c))!==null&&(a=o(d,a,h),u===null?l=d:u.sibling=d,u=d);return U&&bl(i,h),l}for(d=r(d);h<s.length;h++)(g=m(d,i,h,s[h],c))!==null&&(e&&(_=g.alternate)!==null&&d.delete(_.key===null?h:_.key),a=o(g,a,h),u===null?l=g:u.sibling=g,u=g);return e&&d.forEach(function(e){return t(i,e)}),U&&bl(i,h),l}function g(a,s,c,l){if(c==null)throw Error(i(151));for(var u=null,d=null,h=s,g=s=0,_=null,v=c.next();h!==null&&!v.done;g++,v=c.next()){h.index>g?(_=h,h=null):_=h.sibling;var y=p(a,h,v.value,l);if(y===null){h===null&&(h=_);break}e&&h&&y.alternate===null&&t(a,h),s=o(y,s,g),d===null?u=y:d.sibling=y,d=y,h=_}if(v.done)return n(a,h),U&&bl(a,g),u;if(h===null){for(;!v.done;g++,v=c.next())(v=f(a,v.value,l))!==null&&(s=o(v,s,g),d===null?u=v:d.sibling=v,d=v);return U&&bl(a,g),u}for(h=r(h);!v.done;g++,v=c.next())(v=m(h,a,g,v.value,l))!==null&&(e&&(_=v.alternate)!==null&&h.delete(_.key===null?g:_.key),s=o(v,s,g),d===null?u=v:d.sibling=v,d=v);return e&&h.forEach(function(e){return t(a,e)}),U&&bl(a,g),u}function _(e,r,o,c){if(typeof o==`object`&&o&&o.type===O&&o.key===null&&o.props.ref===void 0&&(o=o.props.children),typeof o==`object`&&o){switch(o.$$typeof){case E:e:{for(var l=o.key;r!==null;){if(r.key===l){if((l=o.type)===O){if(r.tag===7){n(e,r.sibling),c=a(r,o.props.children),nf(c,o),c.return=e,e=c;break e}}else if(r.elementType===l||typeof l==`object`&&l&&l.$$typeof===P&&Sd(l)===r.type){n(e,r.sibling),c=a(r,o.props),nf(c,o),c.return=e,e=c;break e}n(e,r);break}t(e,r),r=r.sibling}o.type===O?(c=al(o.props.children,e.mode,c,o.key),nf(c,o),c.return=e,e=c):(c=il(o.type,o.key,o.props,null,e.mode,c),nf(c,o),c.return=e,e=c)}return s(e);case D:e:{for(l=o.key;r!==null;){if(r.key===l){if(r.tag===4&&r.stateNode.containerInfo===o.containerInfo&&r.stateNode.implementation===o.implementation){n(e,r.sibling),c=a(r,o.children||[]),c.return=e,e=c;break e}n(e,r);break}t(e,r),r=r.sibling}c=cl(o,e.mode,c),c.return=e,e=c}return s(e);case P:return o=Sd(o),_(e,r,o,c)}if(de(o))return h(e,r,o,c);if(ce(o)){if(typeof(l=ce(o))!=`function`)throw Error(i(150));return o=l.call(o),g(e,r,o,c)}if(typeof o.then==`function`)return _(e,r,tf(o),c);if(o.$$typeof===M)return _(e,r,xu(e,o),c);rf(e,o)}return typeof o==`string`&&o!==``||typeof o==`number`||typeof o==`bigint`?(o=``+o,r!==null&&r.tag===6?(n(e,r.sibling),c=a(r,o),c.return=e,e=c):(n(e,r),c=ol(o,e.mode,c),c.return=e,e=c),s(e)):n(e,r)}return function(e,t,n,r){try{ef=0;var i=_(e,t,n,r);return Ed=null,i}catch(t){if(t===gd||t===vd)throw t;var a=el(29,t,null,e.mode);return a.lanes=r,a.return=e,a}}}var of=af(!0),sf=af(!1),cf=!1;function lf(e){e.updateQueue={baseState:e.memoizedState,firstBaseUpdate:null,lastBaseUpdate:null,shared:{pending:null,lanes:0,hiddenCallbacks:null},callbacks:null}}function uf(e,t){e=e.updateQueue,t.updateQueue===e&&(t.updateQueue={baseState:e.baseState,firstBaseUpdate:e.firstBaseUpdate,lastBaseUpdate:e.lastBaseUpdate,shared:e.shared,callbacks:null})}function df(e){return{lane:e,tag:0,payload:null,callback:null,next:null}}function ff(e,t,n){var r=e.updateQueue;if(r===null)return null;if(r=r.shared,J&2){var i=r.pending;return i===null?t.next=t:(t.next=i.next,i.next=t),r.pending=t,t=wc(e),Cc(e,null,n),t}return bc(e,r,t,n),wc(e)}function pf(e,t,n){if((t=t.updateQueue)!==null&&(t=t.shared,n&4194048)){var r=t.lanes;r&=e.pendingLanes,n|=r,t.lanes=n,pn(e,n)}}function mf(e,t){var n=e.updateQueue,r=e.alternate;if(r!==null&&(r=r.updateQueue,n===r)){var i=null,a=null;if((n=n.firstBaseUpdate)!==null){do{var o={lane:n.lane,tag:n.tag,payload:n.payload,callback:null,next:null};a===null?i=a=o:a=a.next=o,n=n.next}while(n!==null);a===null?i=a=t:a=a.next=t}else i=a=t;n={baseState:r.baseState,firstBaseUpdate:i,lastBaseUpdate:a,shared:r.shared,callbacks:r.callbacks},e.updateQueue=n}else(e=n.lastBaseUpdate)===null?n.firstBaseUpdate=t:e.next=t,n.lastBaseUpdate=t}var hf=!1;function gf(){if(hf){var e=sd;if(e!==null)throw e}}function _f(e,t,n,r){hf=!1;var i=e.updateQueue;cf=!1;var a=i.firstBaseUpdate,o=i.lastBaseUpdate,s=i.shared.pending;if(s!==null){i.shared.pending=null;var c=s,l=c.next;c.next=null,o===null?a=l:o.next=l,o=c;var u=e.alternate;u!==null&&(u=u.updateQueue,(s=u.lastBaseUpdate)!==o&&(s===null?u.firstBaseUpdate=l:s.next=l,u.lastBaseUpdate=c))}if(a!==null){var d=i.baseState;o=0,u=l=c=null,s=a;do{var f=s.lane&-536870913,p=f!==s.lane;if(p?(X&f)===f:(r&f)===f){f!==0&&f===od&&(hf=!0),u!==null&&(u=u.next={lane:0,tag:s.tag,payload:s.payload,callback:null,next:null});e:{var m=e,h=s;f=t;var g=n;switch(h.tag){case 1:if(typeof(m=h.payload)==`function`){d=m.call(g,d,f);break e}d=m;break e;case 3:m.flags=m.flags&-65537|128;case 0:if(m=h.payload,(f=typeof m==`function`?m.call(g,d,f):m)==null)break e;d=w({},d,f);break e;case 2:cf=!0}}(f=s.callback)!==null&&(e.flags|=64,p&&(e.flags|=8192),(p=i.callbacks)===null?i.callbacks=[f]:p.push(f))}else p={lane:f,tag:s.tag,payload:s.payload,callback:s.callback,next:null},u===null?(l=u=p,c=d):u=u.next=p,o|=f;if((s=s.next)===null){if((s=i.shared.pending)===null)break;p=s,s=p.next,p.next=null,i.lastBaseUpdate=p,i.shared.pending=null}}while(1);u===null&&(c=d),i.baseState=c,i.firstBaseUpdate=l,i.lastBaseUpdate=u,a===null&&(i.shared.lanes=0),n2|=o,e.lanes=o,e.memoizedState=d}}function vf(e,t){if(typeof e!=`function`)throw Error(i(191,e));e.call(t)}function yf(e,t){var n=e.callbacks;if(n!==null)for(e.callbacks=null,e=0;e<n.length;e++)vf(n[e],t)}var bf=he(null),xf=he(0);function Sf(e,t){e=e2,R(xf,e),R(bf,t),e2=e|t.baseLanes}function Cf(){R(xf,e2),R(bf,bf.current)}function wf(){e2=xf.current,ge(bf),ge(xf)}var Tf=he(null),Ef=null;function ep(e){var t=e.alternate;R(ap,ap.current&1),R(Tf,e),Ef===null&&(t===null||bf.current!==null||t.memoizedState!==null)&&(Ef=e)}function tp(e){R(ap,ap.current),R(Tf,e),Ef===null&&(Ef=e)}function np(e){e.tag===22?(R(ap,ap.current),R(Tf,e),Ef===null&&(Ef=e)):rp()}function rp(){R(ap,ap.current),R(Tf,Tf.current)}function ip(e){ge(Tf),Ef===e&&(Ef=null),ge(ap)}var ap=he(0);function op(e,t){R(Tf,Tf.current),R(ap,t)}function sp(e){ge(ap),ge(Tf),Ef===e&&(Ef=null)}function cp(e){for(var t=e;t!==null;){if(t.tag===13){var n=t.memoizedState;if(n!==null&&((n=n.dehydrated)===null||E8(n)||ex(n)))return t}else if(t.tag===19&&t.memoizedProps.revealOrder!==`independent`){if(t.flags&128)return t}else if(t.child!==null){t.child.return=t,t=t.child;continue}if(t===e)break;for(;t.sibling===null;){if(t.return===null||t.return===e)return null;t=t.return}t.sibling.return=t.return,t=t.sibling}return null}var lp=0,W=null,G=null,up=null,dp=!1,fp=!1,pp=!1,mp=0,hp=0,gp=null,_p=0;function vp(){throw Error(i(321))}function yp(e,t){if(t===null)return!1;for(var n=0;n<t.length&&n<e.length;n++)if(!ls(e[n],t[n]))return!1;return!0}function bp(e,t,n,r,i,a){return lp=a,W=t,t.memoizedState=null,t.updateQueue=null,t.lanes=0,I.H=e===null||e.memoizedState===null?ug:dg,pp=!1,a=n(r,i),pp=!1,fp&&(a=Sp(t,n,r,i)),xp(e),a}function xp(e){I.H=lg;var t=G!==null&&G.next!==null;if(lp=0,up=G=W=null,dp=!1,hp=0,gp=null,t)throw Error(i(300));e===null||t_||(e=e.dependencies)!==null&&vu(e)&&(t_=!0)}function Sp(e,t,n,r){W=e;var a=0;do{if(fp&&(gp=null),hp=0,fp=!1,25<=a)throw Error(i(301));if(a+=1,up=G=null,e.updateQueue!=null){var o=e.updateQueue;o.lastEffect=null,o.events=null,o.stores=null,o.memoCache!=null&&(o.memoCache.index=0)}I.H=fg,o=t(n,r)}while(fp);return o}function Cp(){var e=I.H,t=e.useState()[0];return t=typeof t.then==`function`?rm(t):t,e=e.useState()[0],(G===null?null:G.memoizedState)!==e&&(W.flags|=1024),t}function wp(){var e=mp!==0;return mp=0,e}function Tp(e,t,n){t.updateQueue=e.updateQueue,t.flags&=-2053,e.lanes&=~n}function Ep(e){if(dp){for(e=e.memoizedState;e!==null;){var t=e.queue;t!==null&&(t.pending=null),e=e.next}dp=!1}lp=0,up=G=W=null,fp=!1,hp=mp=0,gp=null}function em(){var e={memoizedState:null,baseState:null,baseQueue:null,queue:null,next:null};return up===null?W.memoizedState=up=e:up=up.next=e,up}function tm(){if(G===null){var e=W.alternate;e=e===null?null:e.memoizedState}else e=G.next;var t=up===null?W.memoizedState:up.next;if(t!==null)up=t,G=e;else{if(e===null)throw W.alternate===null?Error(i(467)):Error(i(310));G=e,e={memoizedState:G.memoizedState,baseState:G.baseState,baseQueue:G.baseQueue,queue:G.queue,next:null},up===null?W.memoizedState=up=e:up=up.next=e}return up}function nm(){return{lastEffect:null,events:null,stores:null,memoCache:null}}function rm(e){var t=hp;return hp+=1,gp===null&&(gp=[]),e=xd(gp,e,t),t=W,(up===null?t.memoizedState:up.next)===null&&(t=t.alternate,I.H=t===null||t.memoizedState===null?ug:dg),e}function im(e){if(typeof e==`object`&&e){if(typeof e.then==`function`)return rm(e);if(e.$$typeof===oe)return;if(e.$$typeof===M)return bu(e)}throw Error(i(438,String(e)))}function am(e){var t=null,n=W.updateQueue;if(n!==null&&(t=n.memoCache),t==null){var r=W.alternate;r!==null&&(r=r.updateQueue)!==null&&(r=r.memoCache)!=null&&(t={data:r.data.map(function(e){return e.slice()}),index:0})}if(t??={data:[],index:0},n===null&&(n=nm(),W.updateQueue=n),n.memoCache=t,(n=t.data[t.index])===void 0)for(n=t.data[t.index]=Array(e),r=0;r<e;r++)n[r]=F;return t.index++,n}function om(e,t){return typeof t==`function`?t(e):t}function sm(e){return cm(tm(),G,e)}function cm(e,t,n){var r=e.queue;if(r===null)throw Error(i(311));r.lastRenderedReducer=n;var a=e.baseQueue,o=r.pending;if(o!==null){if(a!==null){var s=a.next;a.next=o.next,o.next=s}t.baseQueue=a=o,r.pending=null}if(o=e.baseState,a===null)e.memoizedState=o;else{t=a.next;var c=s=null,l=null,u=t,d=!1;do{var f=u.lane&-536870913;if(f===u.lane?(lp&f)===f:(X&f)===f){var p=u.revertLane;if(p===0)l!==null&&(l=l.next={lane:0,revertLane:0,gesture:null,action:u.action,hasEagerState:u.hasEagerState,eagerState:u.eagerState,next:null}),f===od&&(d=!0);else if((lp&p)===p){u=u.next,p===od&&(d=!0);continue}else f={lane:0,revertLane:u.revertLane,gesture:null,action:u.action,hasEagerState:u.hasEagerState,eagerState:u.eagerState,next:null},l===null?(c=l=f,s=o):l=l.next=f,W.lanes|=p,n2|=p;f=u.action,pp&&n(o,f),o=u.hasEagerState?u.eagerState:n(o,f)}else p={lane:f,revertLane:u.revertLane,gesture:u.gesture,action:u.action,hasEagerState:u.hasEagerState,eagerState:u.eagerState,next:null},l===null?(c=l=p,s=o):l=l.next=p,W.lanes|=f,n2|=f;u=u.next}while(u!==null&&u!==t);if(l===null?s=o:l.next=c,!ls(o,e.memoizedState)&&(t_=!0,d&&(n=sd)!==null))throw n;e.memoizedState=o,e.baseState=s,e.baseQueue=l,r.lastRenderedState=o}return a===null&&(r.lanes=0),[e.memoizedState,r.dispatch]}function lm(e){var t=tm(),n=t.queue;if(n===null)throw Error(i(311));n.lastRenderedReducer=e;var r=n.dispatch,a=n.pending,o=t.memoizedState;if(a!==null){n.pending=null;var s=a=a.next;do o=e(o,s.action),s=s.next;while(s!==a);ls(o,t.memoizedState)||(t_=!0),t.memoizedState=o,t.baseQueue===null&&(t.baseState=o),n.lastRenderedState=o}return[o,r]}function um(e,t,n){var r=W,a=tm(),o=U;if(o){if(n===void 0)throw Error(i(407));n=n()}else n=t();var s=!ls((G||a).memoizedState,n);if(s&&(a.memoizedState=n,t_=!0),a=a.queue,ch(pm.bind(null,r,a,e),[e]),e=a.getSnapshot!==t||s||up!==null&&!!(up.memoizedState.tag&1),rh(e?9:8,{destroy:void 0},fm.bind(null,r,a,n,t),null),e){if(r.flags|=2048,Sy===null)throw Error(i(349));o||lp&127||dm(r,t,n)}return n}function dm(e,t,n){e.flags|=16384,e={getSnapshot:t,value:n},(t=W.updateQueue)===null?(t=nm(),W.updateQueue=t,t.stores=[e]):(n=t.stores)===null?t.stores=[e]:n.push(e)}function fm(e,t,n,r){t.value=n,t.getSnapshot=r,mm(t)&&hm(e)}function pm(e,t,n){return n(function(){mm(t)&&hm(e)})}function mm(e){var t=e.getSnapshot;e=e.value;try{var n=t();return!ls(e,n)}catch{return!0}}function hm(e){var t=Sc(e,2);t!==null&&r4(t,e,2)}function gm(e){var t=em();if(typeof e==`function`){var n=e;if(e=n(),pp){xt(!0);try{n()}finally{xt(!1)}}}return t.memoizedState=t.baseState=e,t.queue={pending:null,lanes:0,dispatch:null,lastRenderedReducer:om,lastRenderedState:e},t}function _m(e,t,n,r){return e.baseState=n,cm(e,G,typeof r==`function`?r:om)}function vm(e,t,n,r,a){if(og(e))throw Error(i(485));if((e=t.action)!==null){var o={payload:a,action:e,next:null,isTransition:!0,status:`pending`,value:null,reason:null,listeners:[],then:function(e){o.listeners.push(e)}};I.T===null?o.isTransition=!1:n(!0),r(o),(n=t.pending)===null?(o.next=t.pending=o,ym(t,o)):(o.next=n.next,t.pending=n.next=o)}}function ym(e,t){var n=t.action,r=t.payload,i=e.state;if(t.isTransition){var a=I.T,o={};o.types=a===null?null:a.types,I.T=o;try{var s=n(i,r),c=I.S;c!==null&&c(o,s),bm(e,t,s)}catch(n){Sm(e,t,n)}finally{a!==null&&o.types!==null&&(a.types=o.types),I.T=a}}else try{a=n(i,r),bm(e,t,a)}catch(n){Sm(e,t,n)}}function bm(e,t,n){typeof n==`object`&&n&&typeof n.then==`function`?n.then(function(n){xm(e,t,n)},function(n){return Sm(e,t,n)}):xm(e,t,n)}function xm(e,t,n){t.status=`fulfilled`,t.value=n,Cm(t),e.state=n,(t=e.pending)!==null&&((n=t.next)===t?e.pending=null:(n=n.next,t.next=n,ym(e,n)))}function Sm(e,t,n){var r=e.pending;if(e.pending=null,r!==null){r=r.next;do t.status=`rejected`,t.reason=n,Cm(t),t=t.next;while(t!==r)}e.action=null}function Cm(e){e=e.listeners;for(var t=0;t<e.length;t++)(0,e[t])()}function wm(e,t){return t}function Tm(e,t){if(U){var n=Sy.formState;if(n!==null){e:{var r=W;if(U){if(El){t:{for(var i=El,a=tu;i.nodeType!==8;)if(!a||(i=nx(i.nextSibling))===null){i=null;break t}a=i.data,i=a===`F!`||a===`F`?i:null}if(i){El=nx(i.nextSibling),r=i.data===`F!`;break e}}ru(r)}r=!1}r&&(t=n[0])}}return n=em(),n.memoizedState=n.baseState=t,r={pending:null,lanes:0,dispatch:null,lastRenderedReducer:wm,lastRenderedState:t},n.queue=r,n=rg.bind(null,W,r),r.dispatch=n,r=gm(!1),a=ag.bind(null,W,!1,r.queue),r=em(),i={state:t,dispatch:null,action:e,pending:null},r.queue=i,n=vm.bind(null,W,i,a,n),i.dispatch=n,r.memoizedState=e,[t,n,!1]}function Em(e){return eh(tm(),G,e)}function eh(e,t,n){if(t=cm(e,t,wm)[0],e=sm(om)[0],typeof t==`object`&&t&&typeof t.then==`function`)try{var r=rm(t)}catch(e){throw e===gd?vd:e}else r=t;t=tm();var i=t.queue,a=i.dispatch;return n!==t.memoizedState&&(W.flags|=2048,rh(9,{destroy:void 0},th.bind(null,i,n),null)),[r,a,e]}function th(e,t){e.action=t}function nh(e){var t=tm(),n=G;if(n!==null)return eh(t,n,e);tm(),t=t.memoizedState,n=tm();var r=n.queue.dispatch;return n.memoizedState=e,[t,r,!1]}function rh(e,t,n,r){return e={tag:e,create:n,deps:r,inst:t,next:null},(t=W.updateQueue)===null&&(t=nm(),W.updateQueue=t),(n=t.lastEffect)===null?t.lastEffect=e.next=e:(r=n.next,n.next=e,e.next=r,t.lastEffect=e),e}function ih(){return tm().memoizedState}function ah(e,t,n,r){var i=em();W.flags|=e,i.memoizedState=rh(1|t,{destroy:void 0},n,r===void 0?null:r)}function oh(e,t,n,r){var i=tm();r=r===void 0?null:r;var a=i.memoizedState.inst;G!==null&&r!==null&&yp(r,G.memoizedState.deps)?i.memoizedState=rh(t,a,n,r):(W.flags|=e,i.memoizedState=rh(1|t,a,n,r))}function sh(e,t){ah(8390656,8,e,t)}function ch(e,t){oh(2048,8,e,t)}function lh(e){W.flags|=4;var t=W.updateQueue;if(t===null)t=nm(),W.updateQueue=t,t.events=[e];else{var n=t.events;n===null?t.events=[e]:n.push(e)}}function uh(e){var t=tm().memoizedState;return lh({ref:t,nextImpl:e}),function(){if(J&2)throw Error(i(440));return t.impl.apply(void 0,arguments)}}function dh(e,t){return oh(4,2,e,t)}function fh(e,t){return oh(4,4,e,t)}function ph(e,t){if(typeof t==`function`){e=e();var n=t(e);return function(){typeof n==`function`?n():t(null)}}if(t!=null)return e=e(),t.current=e,function(){t.current=null}}function mh(e,t,n){n=n==null?null:n.concat([e]),oh(4,4,ph.bind(null,t,e),n)}function hh(){}function gh(e,t){var n=tm();t=t===void 0?null:t;var r=n.memoizedState;return t!==null&&yp(t,r[1])?r[0]:(n.memoizedState=[e,t],e)}function _h(e,t){var n=tm();t=t===void 0?null:t;var r=n.memoizedState;if(t!==null&&yp(t,r[1]))return r[0];if(r=e(),pp){xt(!0);try{e()}finally{xt(!1)}}return n.memoizedState=[r,t],r}function vh(e,t,n){return n===void 0||lp&0x40000000&&!(X&261930)?e.memoizedState=t:(e.memoizedState=n,e=t4(),W.lanes|=e,n2|=e,n)}function yh(e,t,n,r){return ls(n,t)?n:bf.current===null?!(lp&106)||lp&0x40000000&&!(X&261930)?(t_=!0,e.memoizedState=n):(e=t4(),W.lanes|=e,n2|=e,t):(e=vh(e,n,r),ls(e,t)||(t_=!0),e)}function bh(e,t,n,r,i){var a=L.p;L.p=a!==0&&8>a?a:8;var o=I.T,s={};s.types=o===null?null:o.types,I.T=s,ag(e,!1,t,n);try{var c=i(),l=I.S;l!==null&&l(s,c),typeof c==`object`&&c&&typeof c.then==`function`?ig(e,t,ud(c,r),e4(e)):ig(e,t,r,e4(e))}catch(n){ig(e,t,{then:function(){},status:`rejected`,reason:n},e4())}finally{L.p=a,o!==null&&s.types!==null&&(o.types=s.types),I.T=o}}function xh(){}function Sh(e,t,n,r){if(e.tag!==5)throw Error(i(476));bh(e,Ch(e).queue,t,fe,n===null?xh:function(){return wh(e),n(r)})}function Ch(e){var t=e.memoizedState;if(t!==null)return t;t={memoizedState:fe,baseState:fe,baseQueue:null,queue:{pending:null,lanes:0,dispatch:null,lastRenderedReducer:om,lastRenderedState:fe},next:null};var n={};return t.next={memoizedState:n,baseState:n,baseQueue:null,queue:{pending:null,lanes:0,dispatch:null,lastRenderedReducer:om,lastRenderedState:n},next:null},e.memoizedState=t,(e=e.alternate)!==null&&(e.memoizedState=t),t}function wh(e){var t=Ch(e);t.next===null&&(t=e.alternate.memoizedState),ig(e,t.next.queue,{},e4())}function Th(){return bu(_5)}function Eh(){return tm().memoizedState}function eg(){return tm().memoizedState}function tg(e){for(var t=e.return;t!==null;){switch(t.tag){case 24:case 3:var n=e4();e=df(n);var r=ff(t,e,n);r!==null&&(r4(r,t,n),pf(r,t,n)),t={cache:ed()},e.payload=t;return}t=t.return}}function ng(e,t,n){var r=e4();n={lane:r,revertLane:0,gesture:null,action:n,hasEagerState:!1,eagerState:null,next:null},og(e)?sg(t,n):(n=xc(e,t,n,r))!==null&&(r4(n,e,r),cg(n,t,r))}function rg(e,t,n){ig(e,t,n,e4())}function ig(e,t,n,r){var i={lane:r,revertLane:0,gesture:null,action:n,hasEagerState:!1,eagerState:null,next:null};if(og(e))sg(t,i);else{var a=e.alternate;if(e.lanes===0&&(a===null||a.lanes===0)&&(a=t.lastRenderedReducer)!==null)try{var o=t.lastRenderedState,s=a(o,n);if(i.hasEagerState=!0,i.eagerState=s,ls(s,o))return bc(e,t,i,0),Sy===null&&yc(),!1}catch{}if((n=xc(e,t,i,r))!==null)return r4(n,e,r),cg(n,t,r),!0}return!1}function ag(e,t,n,r){if(r={lane:2,revertLane:e6(),gesture:null,action:r,hasEagerState:!1,eagerState:null,next:null},og(e)){if(t)throw Error(i(479))}else(t=xc(e,n,r,2))!==null&&r4(t,e,2)}function og(e){var t=e.alternate;return e===W||t!==null&&t===W}function sg(e,t){fp=dp=!0;var n=e.pending;n===null?t.next=t:(t.next=n.next,n.next=t),e.pending=t}function cg(e,t,n){if(n&4194048){var r=t.lanes;r&=e.pendingLanes,n|=r,t.lanes=n,pn(e,n)}}var lg={readContext:bu,use:im,useCallback:vp,useContext:vp,useEffect:vp,useImperativeHandle:vp,useLayoutEffect:vp,useInsertionEffect:vp,useMemo:vp,useReducer:vp,useRef:vp,useState:vp,useDebugValue:vp,useDeferredValue:vp,useTransition:vp,useSyncExternalStore:vp,useId:vp,useHostTransitionStatus:vp,useFormState:vp,useActionState:vp,useOptimistic:vp,useMemoCache:vp,useCacheRefresh:vp,useEffectEvent:vp},ug={readContext:bu,use:im,useCallback:function(e,t){return em().memoizedState=[e,t===void 0?null:t],e},useContext:bu,useEffect:sh,useImperativeHandle:function(e,t,n){n=n==null?null:n.concat([e]),ah(4194308,4,ph.bind(null,t,e),n)},useLayoutEffect:function(e,t){return ah(4194308,4,e,t)},useInsertionEffect:function(e,t){ah(4,2,e,t)},useMemo:function(e,t){var n=em();t=t===void 0?null:t;var r=e();if(pp){xt(!0);try{e()}finally{xt(!1)}}return n.memoizedState=[r,t],r},useReducer:function(e,t,n){var r=em();if(n!==void 0){var i=n(t);if(pp){xt(!0);try{n(t)}finally{xt(!1)}}}else i=t;return r.memoizedState=r.baseState=i,e={pending:null,lanes:0,dispatch:null,lastRenderedReducer:e,lastRenderedState:i},r.queue=e,e=e.dispatch=ng.bind(null,W,e),[r.memoizedState,e]},useRef:function(e){var t=em();return e={current:e},t.memoizedState=e},useState:function(e){e=gm(e);var t=e.queue,n=rg.bind(null,W,t);return t.dispatch=n,[e.memoizedState,n]},useDebugValue:hh,useDeferredValue:function(e,t){return vh(em(),e,t)},useTransition:function(){var e=gm(!1);return e=bh.bind(null,W,e.queue,!0,!1),em().memoizedState=e,[!1,e]},useSyncExternalStore:function(e,t,n){var r=W,a=em();if(U){if(n===void 0)throw Error(i(407));n=n()}else{if(n=t(),Sy===null)throw Error(i(349));X&127||dm(r,t,n)}a.memoizedState=n;var o={value:n,getSnapshot:t};return a.queue=o,sh(pm.bind(null,r,o,e),[e]),r.flags|=2048,rh(9,{destroy:void 0},fm.bind(null,r,o,n,t),null),n},useId:function(){var e=em(),t=Sy.identifierPrefix;if(U){var n=yl,r=vl;n=(r&~(1<<32-St(r)-1)).toString(32)+n,t=`_`+t+`R_`+n,n=mp++,0<n&&(t+=`H`+n.toString(32)),t+=`_`}else n=_p++,t=`_`+t+`r_`+n.toString(32)+`_`;return e.memoizedState=t},useHostTransitionStatus:Th,useFormState:Tm,useActionState:Tm,useOptimistic:function(e){var t=em();t.memoizedState=t.baseState=e;var n={pending:null,lanes:0,dispatch:null,lastRenderedReducer:null,lastRenderedState:null};return t.queue=n,t=ag.bind(null,W,!0,n),n.dispatch=t,[e,t]},useMemoCache:am,useCacheRefresh:function(){return em().memoizedState=tg.bind(null,W)},useEffectEvent:function(e){var t=em(),n={impl:e};return t.memoizedState=n,function(){if(J&2)throw Error(i(440));return n.impl.apply(void 0,arguments)}}},dg={readContext:bu,use:im,useCallback:gh,useContext:bu,useEffect:ch,useImperativeHandle:mh,useInsertionEffect:dh,useLayoutEffect:fh,useMemo:_h,useReducer:sm,useRef:ih,useState:function(){return sm(om)},useDebugValue:hh,useDeferredValue:function(e,t){return yh(tm(),G.memoizedState,e,t)},useTransition:function(){var e=sm(om)[0],t=tm().memoizedState;return[typeof e==`boolean`?e:rm(e),t]},useSyncExternalStore:um,useId:Eh,useHostTransitionStatus:Th,useFormState:Em,useActionState:Em,useOptimistic:function(e,t){return _m(tm(),G,e,t)},useMemoCache:am,useCacheRefresh:eg,useEffectEvent:uh},fg={readContext:bu,use:im,useCallback:gh,useContext:bu,useEffect:ch,useImperativeHandle:mh,useInsertionEffect:dh,useLayoutEffect:fh,useMemo:_h,useReducer:lm,useRef:ih,useState:function(){return lm(om)},useDebugValue:hh,useDeferredValue:function(e,t){var n=tm();return G===null?vh(n,e,t):yh(n,G.memoizedState,e,t)},useTransition:function(){var e=lm(om)[0],t=tm().memoizedState;return[typeof e==`boolean`?e:rm(e),t]},useSyncExternalStore:um,useId:Eh,useHostTransitionStatus:Th,useFormState:nh,useActionState:nh,useOptimistic:function(e,t){var n=tm();return G===null?(n.baseState=e,[e,n.queue.dispatch]):_m(n,G,e,t)},useMemoCache:am,useCacheRefresh:eg,useEffectEvent:uh};function pg(e,t,n,r){t=e.memoizedState,n=n(r,t),n=n==null?t:w({},t,n),e.memoizedState=n,e.lanes===0&&(e.updateQueue.baseState=n)}var mg={enqueueSetState:function(e,t,n){e=e._reactInternals;var r=e4(),i=df(r);i.payload=t,n!=null&&(i.callback=n),(t=ff(e,i,r))!==null&&(r4(t,e,r),pf(t,e,r))},enqueueReplaceState:function(e,t,n){e=e._reactInternals;var r=e4(),i=df(r);i.tag=1,i.payload=t,n!=null&&(i.callback=n),(t=ff(e,i,r))!==null&&(r4(t,e,r),pf(t,e,r))},enqueueForceUpdate:function(e,t){e=e._reactInternals;var n=e4(),r=df(n);r.tag=2,t!=null&&(r.callback=t),(t=ff(e,r,n))!==null&&(r4(t,e,n),pf(t,e,n))}};function hg(e,t,n,r,i,a,o){return typeof(e=e.stateNode).shouldComponentUpdate==`function`?e.shouldComponentUpdate(r,a,o):t.prototype&&t.prototype.isPureReactComponent?!us(n,r)||!us(i,a):!0}function gg(e,t,n,r){e=t.state,typeof t.componentWillReceiveProps==`function`&&t.componentWillReceiveProps(n,r),typeof t.UNSAFE_componentWillReceiveProps==`function`&&t.UNSAFE_componentWillReceiveProps(n,r),t.state!==e&&mg.enqueueReplaceState(t,t.state,null)}function _g(e,t){var n=t;if(`ref`in t)for(var r in n={},t)r!==`ref`&&(n[r]=t[r]);if(e=e.defaultProps)for(var i in n===t&&(n=w({},n)),e)n[i]===void 0&&(n[i]=e[i]);return n}function vg(e){hc(e)}function yg(e){console.error(e)}function bg(e){hc(e)}function xg(e,t){try{(0,e.onUncaughtError)(t.value,{componentStack:t.stack})}catch(e){setTimeout(function(){throw e})}}function Sg(e,t,n){try{(0,e.onCaughtError)(n.value,{componentStack:n.stack,errorBoundary:t.tag===1?t.stateNode:null})}catch(e){setTimeout(function(){throw e})}}function Cg(e,t,n){return n=df(n),n.tag=3,n.payload={element:null},n.callback=function(){xg(e,t)},n}function wg(e){return e=df(e),e.tag=3,e}function Tg(e,t,n,r){var i=n.type.getDerivedStateFromError;if(typeof i==`function`){var a=r.value;e.payload=function(){return i(a)},e.callback=function(){Sg(t,n,r)}}var o=n.stateNode;o!==null&&typeof o.componentDidCatch==`function`&&(e.callback=function(){Sg(t,n,r),typeof i!=`function`&&(m2===null?m2=new Set([this]):m2.add(this));var e=r.stack;this.componentDidCatch(r.value,{componentStack:e===null?``:e})})}function Eg(e,t,n,r,a){if(n.flags|=32768,typeof r==`object`&&r&&typeof r.then==`function`){if((t=n.alternate)!==null&&_u(t,n,a,!0),(n=Tf.current)!==null){switch(n.tag){case 31:case 13:case 19:return Ef===null?h4():n.alternate===null&&t2===0&&(t2=3),n.flags&=-257,n.flags|=65536,n.lanes=a,r===yd?n.flags|=16384:((t=n.updateQueue)===null?n.updateQueue=new Set([r]):t.add(r),l3(e,r,a)),!1;case 22:return n.flags|=65536,r===yd?n.flags|=16384:((t=n.updateQueue)===null?(t={transitions:null,markerInstances:null,retryQueue:new Set([r])},n.updateQueue=t):(n=t.retryQueue)===null?t.retryQueue=new Set([r]):n.add(r),l3(e,r,a)),!1}throw Error(i(435,n.tag))}return l3(e,r,a),h4(),!1}if(U)return(t=Tf.current)===null?(r!==nu&&(t=Error(i(423),{cause:r}),lu(ul(t,n))),e=e.current.alternate,e.flags|=65536,a&=-a,e.lanes|=a,r=ul(r,n),a=Cg(e.stateNode,r,a),mf(e,a),t2!==4&&(t2=2)):(!(t.flags&65536)&&(t.flags|=256),t.flags|=65536,t.lanes=a,r!==nu&&(e=Error(i(422),{cause:r}),lu(ul(e,n)))),!1;var o=Error(i(520),{cause:r});if(o=ul(o,n),s2===null?s2=[o]:s2.push(o),t2!==4&&(t2=2),t===null)return!0;r=ul(r,n),n=t;do{switch(n.tag){case 3:return n.flags|=65536,e=a&-a,n.lanes|=e,e=Cg(n.stateNode,r,e),mf(n,e),!1;case 1:if(t=n.type,o=n.stateNode,!(n.flags&128)&&(typeof t.getDerivedStateFromError==`function`||o!==null&&typeof o.componentDidCatch==`function`&&(m2===null||!m2.has(o))))return n.flags|=65536,a&=-a,n.lanes|=a,a=wg(a),Tg(a,e,n,r),mf(n,a),!1;break;case 22:if(n.memoizedState!==null)return n.flags|=65536,!1}n=n.return}while(n!==null);return!1}var e_=Error(i(461)),t_=!1;function n_(e,t,n,r){t.child=e===null?sf(t,null,n,r):of(t,e.child,n,r)}function r_(e,t,n,r,i){n=n.render;var a=t.ref;if(`ref`in r){var o={};for(var s in r)s!==`ref`&&(o[s]=r[s])}else o=r;return yu(t),r=bp(e,t,n,o,a,i),s=wp(),e!==null&&!t_?(Tp(e,t,i),i1(e,t,i)):(U&&s&&Sl(t),t.flags|=1,n_(e,t,r,i),t.child)}function i_(e,t,n,r,i){if(e===null){var a=n.type;return typeof a==`function`&&!tl(a)&&a.defaultProps===void 0&&n.compare===null?(t.tag=15,t.type=a,a_(e,t,a,r,i)):(e=il(n.type,null,r,t,t.mode,i),e.ref=t.ref,e.return=t,t.child=e)}if(a=e.child,!a1(e,i)){var o=a.memoizedProps;if(n=n.compare,n=n===null?us:n,n(o,r)&&e.ref===t.ref)return i1(e,t,i)}return t.flags|=1,e=nl(a,r),e.ref=t.ref,e.return=t,t.child=e}function a_(e,t,n,r,i){if(e!==null){var a=e.memoizedProps;if(us(a,r)&&e.ref===t.ref){if(t_=!1,t.pendingProps=r=a,a1(e,i))e.flags&131072&&(t_=!0);else return t.lanes=e.lanes,i1(e,t,i)}}return p_(e,t,n,r,i)}function o_(e,t,n,r){var i=r.children,a=e===null?null:e.memoizedState;if(e===null&&t.stateNode===null&&(t.stateNode={_visibility:1,_pendingMarkers:null,_retryCache:null,_transitions:null}),r.mode===`hidden`){if(t.flags&128){if(a=a===null?n:a.baseLanes|n,e!==null){for(r=t.child=e.child,i=0;r!==null;)i=i|r.lanes|r.childLanes,r=r.sibling;r=i&~a}else r=0,t.child=null;return c_(e,t,a,n,r)}if(n&536870912)t.memoizedState={baseLanes:0,cachePool:null},e!==null&&md(t,a===null?null:a.cachePool),a===null?Cf():Sf(t,a),np(t);else return r=t.lanes=536870912,c_(e,t,a===null?n:a.baseLanes|n,n,r)}else a===null?(e!==null&&md(t,null),Cf(),rp()):(md(t,a.cachePool),Sf(t,a),rp(),t.memoizedState=null);return n_(e,t,i,n),t.child}function s_(e,t){return e!==null&&e.tag===22||t.stateNode!==null||(t.stateNode={_visibility:1,_pendingMarkers:null,_retryCache:null,_transitions:null}),t.sibling}function c_(e,t,n,r,i){var a=pd();return a=a===null?null:{parent:Eu._currentValue,pool:a},t.memoizedState={baseLanes:n,cachePool:a},e!==null&&md(t,null),Cf(),np(t),e!==null&&_u(e,t,r,!0),t.childLanes=i,null}function l_(e,t){return t=S_({mode:t.mode,children:t.children},e.mode),t.ref=e.ref,e.child=t,t.return=e,t}function u_(e,t,n){return of(t,e.child,null,n),e=l_(t,t.pendingProps),e.flags|=2,ip(t),t.memoizedState=null,e}function d_(e,t,n){var r=t.pendingProps,a=!!(t.flags&128);if(t.flags&=-129,e===null){if(U){if(r.mode===`hidden`)return e=l_(t,r),t.lanes=536870912,e.memoizedState={baseLanes:0,cachePool:null},s_(null,e);if(tp(t),(e=El)?(e=T8(e,tu),(e=e!==null&&e.data===`&`?e:null)!==null&&(t.memoizedState={dehydrated:e,treeContext:_l===null?null:{id:vl,overflow:yl},retryLane:536870912,hydrationErrors:null},n=sl(e),n.return=t,t.child=n,Tl=t,El=null)):e=null,e===null)throw ru(t);return t.lanes=536870912,null}return l_(t,r)}var o=e.memoizedState;if(o!==null){var s=o.dehydrated;if(tp(t),a){if(t.flags&256)t.flags&=-257,t=u_(e,t,n);else if(t.memoizedState!==null)t.child=e.child,t.flags|=128,t=null;else throw Error(i(558))}else if(t_||_u(e,t,n,!1),a=(n&e.childLanes)!==0,t_||a){if(bf.current===null){if((r=Sy)!==null&&(s=mn(r,n))!==0&&s!==o.retryLane)throw o.retryLane=s,Sc(e,s),r4(r,e,s),e_;h4()}t=u_(e,t,n)}else e=o.treeContext,El=nx(s.nextSibling),Tl=t,U=!0,eu=null,tu=!1,e!==null&&wl(t,e),t=l_(t,r),t.flags|=0x8001000;return t}return e=nl(e.child,{mode:r.mode,children:r.children}),e.ref=t.ref,t.child=e,e.return=t,e}function f_(e,t){var n=t.ref;if(n===null)e!==null&&e.ref!==null&&(t.flags|=4194816);else{if(typeof n!=`function`&&typeof n!=`object`)throw Error(i(284));(e===null||e.ref!==n)&&(t.flags|=4194816)}}function p_(e,t,n,r,i){return yu(t),n=bp(e,t,n,r,void 0,i),r=wp(),e!==null&&!t_?(Tp(e,t,i),i1(e,t,i)):(U&&r&&Sl(t),t.flags|=1,n_(e,t,n,i),t.child)}function m_(e,t,n,r,i,a){return yu(t),t.updateQueue=null,n=Sp(t,r,n,i),xp(e),r=wp(),e!==null&&!t_?(Tp(e,t,a),i1(e,t,a)):(U&&r&&Sl(t),t.flags|=1,n_(e,t,n,a),t.child)}function h_(e,t,n,r,i){if(yu(t),t.stateNode===null){var a=Tc,o=n.contextType;typeof o==`object`&&o&&(a=bu(o)),a=new n(r,a),t.memoizedState=a.state!==null&&a.state!==void 0?a.state:null,a.updater=mg,t.stateNode=a,a._reactInternals=t,a=t.stateNode,a.props=r,a.state=t.memoizedState,a.refs={},lf(t),o=n.contextType,a.context=typeof o==`object`&&o?bu(o):Tc,a.state=t.memoizedState,typeof(o=n.getDerivedStateFromProps)==`function`&&(pg(t,n,o,r),a.state=t.memoizedState),typeof n.getDerivedStateFromProps==`function`||typeof a.getSnapshotBeforeUpdate==`function`||typeof a.UNSAFE_componentWillMount!=`function`&&typeof a.componentWillMount!=`function`||(o=a.state,typeof a.componentWillMount==`function`&&a.componentWillMount(),typeof a.UNSAFE_componentWillMount==`function`&&a.UNSAFE_componentWillMount(),o!==a.state&&mg.enqueueReplaceState(a,a.state,null),_f(t,r,a,i),gf(),a.state=t.memoizedState),typeof a.componentDidMount==`function`&&(t.flags|=4194308),r=!0}else if(e===null){a=t.stateNode;var s=t.memoizedProps,c=_g(n,s);a.props=c;var l=a.context,u=n.contextType;o=Tc,typeof u==`object`&&u&&(o=bu(u));var d=n.getDerivedStateFromProps;u=typeof d==`function`||typeof a.getSnapshotBeforeUpdate==`function`,s=t.pendingProps!==s,u||typeof a.UNSAFE_componentWillReceiveProps!=`function`&&typeof a.componentWillReceiveProps!=`function`||(s||l!==o)&&gg(t,a,r,o),cf=!1;var f=t.memoizedState;a.state=f,_f(t,r,a,i),gf(),l=t.memoizedState,s||f!==l||cf?(typeof d==`function`&&(pg(t,n,d,r),l=t.memoizedState),(c=cf||hg(t,n,c,r,f,l,o))?(u||typeof a.UNSAFE_componentWillMount!=`function`&&typeof a.componentWillMount!=`function`||(typeof a.componentWillMount==`function`&&a.componentWillMount(),typeof a.UNSAFE_componentWillMount==`function`&&a.UNSAFE_componentWillMount()),typeof a.componentDidMount==`function`&&(t.flags|=4194308)):(typeof a.componentDidMount==`function`&&(t.flags|=4194308),t.memoizedProps=r,t.memoizedState=l),a.props=r,a.state=l,a.context=o,r=c):(typeof a.componentDidMount==`function`&&(t.flags|=4194308),r=!1)}else{a=t.stateNode,uf(e,t),o=t.memoizedProps,u=_g(n,o),a.props=u,d=t.pendingProps,f=a.context,l=n.contextType,c=Tc,typeof l==`object`&&l&&(c=bu(l)),s=n.getDerivedStateFromProps,(l=typeof s==`function`||typeof a.getSnapshotBeforeUpdate==`function`)||typeof a.UNSAFE_componentWillReceiveProps!=`function`&&typeof a.componentWillReceiveProps!=`function`||(o!==d||f!==c)&&gg(t,a,r,c),cf=!1,f=t.memoizedState,a.state=f,_f(t,r,a,i),gf();var p=t.memoizedState;o!==d||f!==p||cf||e!==null&&e.dependencies!==null&&vu(e.dependencies)?(typeof s==`function`&&(pg(t,n,s,r),p=t.memoizedState),(u=cf||hg(t,n,u,r,f,p,c)||e!==null&&e.dependencies!==null&&vu(e.dependencies))?(l||typeof a.UNSAFE_componentWillUpdate!=`function`&&typeof a.componentWillUpdate!=`function`||(typeof a.componentWillUpdate==`function`&&a.componentWillUpdate(r,p,c),typeof a.UNSAFE_componentWillUpdate==`function`&&a.UNSAFE_componentWillUpdate(r,p,c)),typeof a.componentDidUpdate==`function`&&(t.flags|=4),typeof a.getSnapshotBeforeUpdate==`function`&&(t.flags|=1024)):(typeof a.componentDidUpdate!=`function`||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=4),typeof a.getSnapshotBeforeUpdate!=`function`||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=1024),t.memoizedProps=r,t.memoizedState=p),a.props=r,a.state=p,a.context=c,r=u):(typeof a.componentDidUpdate!=`function`||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=4),typeof a.getSnapshotBeforeUpdate!=`function`||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=1024),r=!1)}return a=r,f_(e,t),r=!!(t.flags&128),a||r?(a=t.stateNode,n=r&&typeof n.getDerivedStateFromError!=`function`?null:a.render(),t.flags|=1,e!==null&&r?(t.child=of(t,e.child,null,i),t.child=of(t,null,n,i)):n_(e,t,n,i),t.memoizedState=a.state,e=t.child):e=i1(e,t,i),e}function g_(e,t,n,r){return su(),t.flags|=256,n_(e,t,n,r),t.child}var __={dehydrated:null,treeContext:null,retryLane:0,hydrationErrors:null};function v_(e){return{baseLanes:e,cachePool:hd()}}function y_(e,t,n){return e=e===null?0:e.childLanes&~n,t&&(e|=a2),e}function b_(e,t,n){var r=t.pendingProps,i=!1,a=!!(t.flags&128),o;if((o=a)||(o=e!==null&&e.memoizedState===null?!1:!!(ap.current&2)),o&&(i=!0,t.flags&=-129),o=!!(t.flags&32),t.flags&=-33,e===null){if(U){if(i?ep(t):rp(),(e=El)?(e=T8(e,tu),(e=e!==null&&e.data!==`&`?e:null)!==null&&(t.memoizedState={dehydrated:e,treeContext:_l===null?null:{id:vl,overflow:yl},retryLane:536870912,hydrationErrors:null},n=sl(e),n.return=t,t.child=n,Tl=t,El=null)):e=null,e===null)throw ru(t);return t.lanes=ex(e)?32:536870912,null}return a=r.children,r=r.fallback,i?(rp(),i=t.mode,a=S_({mode:`hidden`,children:a},i),r=al(r,i,n,null),a.return=t,r.return=t,a.sibling=r,t.child=a,r=t.child,r.memoizedState=v_(n),r.childLanes=y_(e,o,n),t.memoizedState=__,s_(null,r)):(ep(t),x_(t,a))}var s=e.memoizedState;if(s!==null){var c=s.dehydrated;if(c!==null)return w_(e,t,a,o,r,c,s,n)}return i?(rp(),i=r.fallback,a=t.mode,s=e.child,c=s.sibling,r=nl(s,{mode:`hidden`,children:r.children}),r.subtreeFlags=s.subtreeFlags&0x47f00000,c===null?(i=al(i,a,n,null),i.flags|=2):i=nl(c,i),i.return=t,r.return=t,r.sibling=i,t.child=r,s_(null,r),r=t.child,(i=e.child.memoizedState)===null?i=v_(n):((a=i.cachePool)===null?a=hd():(s=Eu._currentValue,a=a.parent===s?a:{parent:s,pool:s}),i={baseLanes:i.baseLanes|n,cachePool:a}),r.memoizedState=i,r.childLanes=y_(e,o,n),t.memoizedState=__,s_(e.child,r)):(ep(t),n=e.child,e=n.sibling,n=nl(n,{mode:`visible`,children:r.children}),n.return=t,n.sibling=null,e!==null&&((o=t.deletions)===null?(t.deletions=[e],t.flags|=16):o.push(e)),t.child=n,t.memoizedState=null,n)}function x_(e,t){return t=S_({mode:`visible`,children:t},e.mode),t.return=e,e.child=t}function S_(e,t){return e=el(22,e,null,t),e.lanes=0,e}function C_(e,t,n){return of(t,e.child,null,n),e=x_(t,t.pendingProps.children),e.flags|=2,t.memoizedState=null,e}function w_(e,t,n,r,a,o,s,c){if(n)return t.flags&256?(ep(t),t.flags&=-257,C_(e,t,c)):t.memoizedState===null?(rp(),o=a.fallback,s=t.mode,a=S_({mode:`visible`,children:a.children},s),o=al(o,s,c,null),o.flags|=2,a.return=t,o.return=t,a.sibling=o,t.child=a,of(t,e.child,null,c),a=t.child,a.memoizedState=v_(c),a.childLanes=y_(e,r,c),t.memoizedState=__,s_(null,a)):(rp(),t.child=e.child,t.flags|=128,null);if(ep(t),ex(o)){if(r=o.nextSibling&&o.nextSibling.dataset)var l=r.dgst;return(r=l)!==``&&(a=Error(i(419)),a.stack=``,a.digest=r,lu({value:a,source:null,stack:null})),C_(e,t,c)}if(t_||_u(e,t,c,!1),r=(c&e.childLanes)!==0,t_||r){if(bf.current!==null)return C_(e,t,c);if((r=Sy)!==null&&(a=mn(r,c))!==0&&a!==s.retryLane)throw s.retryLane=a,Sc(e,a),r4(r,e,a),e_;return E8(o)||h4(),C_(e,t,c)}return E8(o)?(t.flags|=192,t.child=e.child,null):(e=s.treeContext,El=nx(o.nextSibling),Tl=t,U=!0,eu=null,tu=!1,e!==null&&wl(t,e),t=x_(t,a.children),t.flags|=0x8001000,t)}function T_(e,t,n){e.lanes|=t;var r=e.alternate;r!==null&&(r.lanes|=t),hu(e.return,t,n)}function E_(e){for(var t=null;e!==null;){var n=e.alternate;n!==null&&cp(n)===null&&(t=e),e=e.sibling}return t}function e1(e,t,n,r,i,a){var o=e.memoizedState;o===null?e.memoizedState={isBackwards:t,rendering:null,renderingStartTime:0,last:r,tail:n,tailMode:i,treeForkCount:a}:(o.isBackwards=t,o.rendering=null,o.renderingStartTime=0,o.last=r,o.tail=n,o.tailMode=i,o.treeForkCount=a)}function t1(e){var t=e.child;for(e.child=null;t!==null;){var n=t.sibling;t.sibling=e.child,e.child=t,t=n}}function n1(e,t,n){var r=t.pendingProps,i=r.revealOrder,a=r.tail;r=r.children;var o=ap.current;if(t.flags&128)return op(t,o),null;var s=!!(o&2);if(s?(o=o&1|2,t.flags|=128):o&=1,op(t,o),i===`backwards`&&e!==null?(t1(e),n_(e,t,r,n),t1(e)):n_(e,t,r,n),r=U?ml:0,!s&&e!==null&&e.flags&128)e:for(e=t.child;e!==null;){if(e.tag===13)e.memoizedState!==null&&T_(e,n,t);else if(e.tag===19)T_(e,n,t);else if(e.child!==null){e.child.return=e,e=e.child;continue}if(e===t)break;for(;e.sibling===null;){if(e.return===null||e.return===t)break e;e=e.return}e.sibling.return=e.return,e=e.sibling}switch(i){case`backwards`:(n=E_(t.child))===null?(i=t.child,t.child=null):(i=n.sibling,n.sibling=null,t1(t)),e1(t,!0,i,null,a,r);break;case`unstable_legacy-backwards`:for(n=null,i=t.child,t.child=null;i!==null;){if((e=i.alternate)!==null&&cp(e)===null){t.child=i;break}e=i.sibling,i.sibling=n,n=i,i=e}e1(t,!0,n,null,a,r);break;case`together`:e1(t,!1,null,null,void 0,r);break;case`independent`:t.memoizedState=null;break;default:(n=E_(t.child))===null?(i=t.child,t.child=null):(i=n.sibling,n.sibling=null),e1(t,!1,i,n,a,r)}return t.child}function r1(e,t,n){var r=t.pendingProps;return pu(t,t.type,r.value),n_(e,t,r.children,n),t.child}function i1(e,t,n){if(e!==null&&(t.dependencies=e.dependencies),n2|=t.lanes,(n&t.childLanes)===0){if(e!==null){if(_u(e,t,n,!1),(n&t.childLanes)===0)return null}else return null}if(e!==null&&t.child!==e.child)throw Error(i(153));if(t.child!==null){for(e=t.child,n=nl(e,e.pendingProps),t.child=n,n.return=t;e.sibling!==null;)e=e.sibling,n=n.sibling=nl(e,e.pendingProps),n.return=t;n.sibling=null}return t.child}function a1(e,t){return(e.lanes&t)!==0||!!((e=e.dependencies)!==null&&vu(e))}function o1(e,t,n){switch(t.tag){case 3:xe(t,t.stateNode.containerInfo),pu(t,Eu,e.memoizedState.cache),su();break;case 27:case 5:Ce(t);break;case 4:xe(t,t.stateNode.containerInfo);break;case 10:pu(t,t.type,t.memoizedProps.value);break;case 31:if(t.memoizedState!==null)return t.flags|=128,tp(t),null;break;case 13:var r=t.memoizedState;if(r!==null){if(r.dehydrated!==null)return ep(t),t.flags|=128,null;r=_u(e,t,n,!1);var i=t.child.childLanes;return r||(n&i)!==0?b_(e,t,n):(ep(t),(e=i1(e,t,n))===null?null:e.sibling)}ep(t);break;case 19:if(t.flags&128)return n1(e,t,n);if(i=!!(e.flags&128),r=(n&t.childLanes)!==0,r||=(_u(e,t,n,!1),(n&t.childLanes)!==0),i){if(r)return n1(e,t,n);t.flags|=128}if((i=t.memoizedState)!==null&&(i.rendering=null,i.tail=null,i.lastEffect=null),op(t,ap.current),r)break;return null;case 22:return t.lanes=0,o_(e,t,n,t.pendingProps);case 24:pu(t,Eu,e.memoizedState.cache)}return i1(e,t,n)}function K(e,t,n){if(e!==null){if(e.memoizedProps!==t.pendingProps)t_=!0;else{if(!a1(e,n)&&!(t.flags&128))return t_=!1,o1(e,t,n);t_=!!(e.flags&131072)}}else t_=!1,U&&t.flags&1048576&&xl(t,ml,t.index);switch(t.lanes=0,t.tag){case 16:e:{var r=t.pendingProps;if(e=Sd(t.elementType),t.type=e,typeof e==`function`)tl(e)?(r=_g(e,r),t.tag=1,t=h_(null,t,e,r,n)):(t.tag=0,t=p_(null,t,e,r,n));else{if(e!=null){var a=e.$$typeof;if(a===ee){t.tag=11,t=r_(null,t,e,r,n);break e}if(a===ne){t.tag=14,t=i_(null,t,e,r,n);break e}if(a===M){t.tag=10,t.type=e,t=r1(null,t,n);break e}}throw t=ue(e)||e,Error(i(306,t,``))}}return t;case 0:return p_(e,t,t.type,t.pendingProps,n);case 1:return r=t.type,a=_g(r,t.pendingProps),h_(e,t,r,a,n);case 3:e:{if(xe(t,t.stateNode.containerInfo),e===null)throw Error(i(387));r=t.pendingProps;var o=t.memoizedState;a=o.element,uf(e,t),_f(t,r,null,n);var s=t.memoizedState;if(r=s.cache,pu(t,Eu,r),r!==o.cache&&gu(t,[Eu],n,!0),gf(),r=s.element,o.isDehydrated){if(o={element:r,isDehydrated:!1,cache:s.cache},t.updateQueue.baseState=o,t.memoizedState=o,t.flags&256){t=g_(e,t,r,n);break e}if(r!==a){a=ul(Error(i(424)),t),lu(a),t=g_(e,t,r,n);break e}for(e=(e=t.stateNode.containerInfo).nodeType===9?e.body:e.nodeName===`HTML`?e.ownerDocument.body:e,El=nx(e.firstChild),Tl=t,U=!0,eu=null,tu=!0,n=sf(t,null,r,n),t.child=n;n;)n.flags=n.flags&-3|0x8001000,n=n.sibling}else{if(su(),r===a){t=i1(e,t,n);break e}n_(e,t,r,n)}t=t.child}return t;case 26:return f_(e,t),e===null?(n=gx(t.type,null,t.pendingProps,null))?t.memoizedState=n:U||(t.stateNode=ob(t.type,t.pendingProps,ye.current,t)):t.memoizedState=gx(t.type,e.memoizedProps,t.pendingProps,e.memoizedState),null;case 27:return Ce(t),e===null&&U&&(r=t.stateNode=sx(t.type,t.pendingProps,ye.current),Tl=t,tu=!0,a=El,hb(t.type)?(rx=a,El=nx(r.firstChild)):El=a),n_(e,t,t.pendingProps.children,n),f_(e,t),e===null&&(t.flags|=4194304),t.child;case 5:return e===null&&U&&((a=r=El)&&((r=C8(r,t.type,t.pendingProps,tu))===null?a=!1:(t.stateNode=r,Tl=t,El=nx(r.firstChild),tu=!1,a=!0)),a||ru(t)),Ce(t),a=t.type,o=t.pendingProps,s=e===null?null:e.memoizedProps,r=o.children,sb(a,o)?r=null:s!==null&&sb(a,s)&&(t.flags|=32),t.memoizedState!==null&&(a=bp(e,t,Cp,null,null,n),_5._currentValue=a),f_(e,t),n_(e,t,r,n),t.child;case 6:return e===null&&U&&((e=n=El)&&((n=w8(n,t.pendingProps,tu))===null?e=!1:(t.stateNode=n,Tl=t,El=null,e=!0)),e||ru(t)),null;case 13:return b_(e,t,n);case 4:return xe(t,t.stateNode.containerInfo),r=t.pendingProps,e===null?t.child=of(t,null,r,n):n_(e,t,r,n),t.child;case 11:return r_(e,t,t.type,t.pendingProps,n);case 7:return r=t.pendingProps,f_(e,t),n_(e,t,r,n),t.child;case 8:case 12:return n_(e,t,t.pendingProps.children,n),t.child;case 10:return r1(e,t,n);case 9:return a=t.type._context,r=t.pendingProps.children,yu(t),a=bu(a),r=r(a),t.flags|=1,n_(e,t,r,n),t.child;case 14:return i_(e,t,t.type,t.pendingProps,n);case 15:return a_(e,t,t.type,t.pendingProps,n);case 19:return n1(e,t,n);case 31:return d_(e,t,n);case 22:return o_(e,t,n,t.pendingProps);case 24:return yu(t),r=bu(Eu),e===null?((a=pd())===null&&(a=Sy,o=ed(),a.pooledCache=o,o.refCount++,o!==null&&(a.pooledCacheLanes|=n),a=o),t.memoizedState={parent:r,cache:a},lf(t),pu(t,Eu,a)):((e.lanes&n)!==0&&(uf(e,t),_f(t,null,null,n),gf()),a=e.memoizedState,o=t.memoizedState,a.parent===r?(r=o.cache,pu(t,Eu,r),r!==a.cache&&gu(t,[Eu],n,!0)):(a={parent:r,cache:r},t.memoizedState=a,t.lanes===0&&(t.memoizedState=t.updateQueue.baseState=a),pu(t,Eu,r))),n_(e,t,t.pendingProps.children,n),t.child;case 30:return t.stateNode===null&&(t.stateNode={autoName:null,paired:null,clones:null,ref:null}),(r=t.pendingProps).name!=null&&r.name!==`auto`?t.flags|=e===null?18882560:18874368:U&&Sl(t),e!==null&&e.memoizedProps.name!==r.name?t.flags|=4194816:f_(e,t),n_(e,t,r.children,n),t.child;case 29:throw t.pendingProps}throw Error(i(156,t.tag))}function s1(e){e.flags|=4}function c1(e,t,n,r,i){var a;if((a=!!(e.mode&32))&&(a=n===null?i5(t,r):i5(t,r)&&(r.src!==n.src||r.srcSet!==n.srcSet)),a){if(e.flags|=16777216,(i&335544128)===i){if(e.stateNode.complete)e.flags|=8192;else if(f4())e.flags|=8192;else throw Cd=yd,_d}}else e.flags&=-16777217}function l1(e,t){if(t.type!==`stylesheet`||t.state.loading&4)e.flags&=-16777217;else if(e.flags|=16777216,!a5(t)){if(f4())e.flags|=8192;else throw Cd=yd,_d}}function u1(e,t){t!==null&&(e.flags|=4),e.flags&16384&&(t=e.tag===22?536870912:ln(),e.lanes|=t,o2|=t)}function d1(e,t){if(!U)switch(e.tailMode){case`visible`:break;case`collapsed`:for(var n=e.tail,r=null;n!==null;)n.alternate!==null&&(r=n),n=n.sibling;r===null?t||e.tail===null?e.tail=null:e.tail.sibling=null:r.sibling=null;break;default:for(t=e.tail,n=null;t!==null;)t.alternate!==null&&(n=t),t=t.sibling;n===null?e.tail=null:n.sibling=null}}function f1(e){var t=e.alternate!==null&&e.alternate.child===e.child,n=0,r=0;if(t)for(var i=e.child;i!==null;)n|=i.lanes|i.childLanes,r|=i.subtreeFlags&0x47f00000,r|=i.flags&0x47f00000,i.return=e,i=i.sibling;else for(i=e.child;i!==null;)n|=i.lanes|i.childLanes,r|=i.subtreeFlags,r|=i.flags,i.return=e,i=i.sibling;return e.subtreeFlags|=r,e.childLanes=n,t}function p1(e,t,n){var r=t.pendingProps;switch(Cl(t),t.tag){case 16:case 15:case 0:case 11:case 7:case 8:case 12:case 9:case 14:case 1:return f1(t),null;case 3:return n=t.stateNode,r=null,e!==null&&(r=e.memoizedState.cache),t.memoizedState.cache!==r&&(t.flags|=2048),mu(Eu),Se(),n.pendingContext&&(n.context=n.pendingContext,n.pendingContext=null),(e===null||e.child===null)&&(ou(t)?s1(t):e===null||e.memoizedState.isDehydrated&&!(t.flags&256)||(t.flags|=1024,cu())),f1(t),null;case 26:var a=t.type,o=t.memoizedState;return e===null?(s1(t),o===null?(f1(t),c1(t,a,null,r,n)):(f1(t),l1(t,o))):o?o===e.memoizedState?(f1(t),t.flags&=-16777217):(s1(t),f1(t),l1(t,o)):((e=e.memoizedProps)!==r&&s1(t),f1(t),c1(t,a,e,r,n)),null;case 27:if(we(t),n=ye.current,a=t.type,e!==null&&t.stateNode!=null)e.memoizedProps!==r&&s1(t);else{if(!r){if(t.stateNode===null)throw Error(i(166));return f1(t),t.subtreeFlags&=-33554433,null}e=_e.current,ou(t)?iu(t,e):(e=sx(a,r,n),t.stateNode=e,s1(t))}return f1(t),t.subtreeFlags&=-33554433,null;case 5:if(we(t),a=t.type,e!==null&&t.stateNode!=null)e.memoizedProps!==r&&s1(t);else{if(!r){if(t.stateNode===null)throw Error(i(166));return f1(t),t.subtreeFlags&=-33554433,null}if(o=_e.current,ou(t))iu(t,o);else{var s=rb(ye.current);switch(o){case 1:o=s.createElementNS(`http://www.w3.org/2000/svg`,a);break;case 2:o=s.createElementNS(`http://www.w3.org/1998/Math/MathML`,a);break;default:switch(a){case`svg`:o=s.createElementNS(`http://www.w3.org/2000/svg`,a);break;case`math`:o=s.createElementNS(`http://www.w3.org/1998/Math/MathML`,a);break;case`script`:o=s.createElement(`div`),o.innerHTML=`<script><\/script>`,o=o.removeChild(o.firstChild);break;case`select`:o=typeof r.is==`string`?s.createElement(`select`,{is:r.is}):s.createElement(`select`),r.multiple?o.multiple=!0:r.size&&(o.size=r.size);break;default:o=typeof r.is==`string`?s.createElement(a,{is:r.is}):s.createElement(a)}}o[bn]=t,o[xn]=r;e:for(s=t.child;s!==null;){if(s.tag===5||s.tag===6)o.appendChild(s.stateNode);else if(s.tag!==4&&s.tag!==27&&s.child!==null){s.child.return=s,s=s.child;continue}if(s===t)break;for(;s.sibling===null;){if(s.return===null||s.return===t)break e;s=s.return}s.sibling.return=s.return,s=s.sibling}switch(t.stateNode=o,C6(o,a,r),a){case`button`:case`input`:case`select`:case`textarea`:r=!!r.autoFocus;break;case`img`:r=!0;break;default:r=!1}r&&s1(t)}}return f1(t),t.subtreeFlags&=-33554433,c1(t,t.type,e===null?null:e.memoizedProps,t.pendingProps,n),null;case 6:if(e&&t.stateNode!=null)e.memoizedProps!==r&&s1(t);else{if(typeof r!=`string`&&t.stateNode===null)throw Error(i(166));if(e=ye.current,ou(t)){if(e=t.stateNode,n=t.memoizedProps,r=null,(a=Tl)!==null)switch(a.tag){case 27:case 5:r=a.memoizedProps}e[bn]=t,(e=!!(e.nodeValue===n||r!==null&&!0===r.suppressHydrationWarning||b6(e.nodeValue,n)))||ru(t,!0)}else e=rb(e).createTextNode(r),e[bn]=t,t.stateNode=e}return f1(t),null;case 31:if(n=t.memoizedState,e===null||e.memoizedState!==null){if(r=ou(t),n!==null){if(e===null){if(!r)throw Error(i(318));if(e=t.memoizedState,!(e=e===null?null:e.dehydrated))throw Error(i(557));e[bn]=t}else su(),!(t.flags&128)&&(t.memoizedState=null),t.flags|=4;f1(t),e=!1}else n=cu(),e!==null&&e.memoizedState!==null&&(e.memoizedState.hydrationErrors=n),e=!0;if(!e)return t.flags&256?(ip(t),t):(ip(t),null);if(t.flags&128)throw Error(i(558))}return f1(t),null;case 13:if(r=t.memoizedState,e===null||e.memoizedState!==null&&e.memoizedState.dehydrated!==null){if(a=ou(t),r!==null&&r.dehydrated!==null){if(e===null){if(!a)throw Error(i(318));if(a=t.memoizedState,!(a=a===null?null:a.dehydrated))throw Error(i(317));a[bn]=t}else su(),!(t.flags&128)&&(t.memoizedState=null),t.flags|=4;f1(t),a=!1}else a=cu(),e!==null&&e.memoizedState!==null&&(e.memoizedState.hydrationErrors=a),a=!0;if(!a)return t.flags&256?(ip(t),t):(ip(t),null)}return ip(t),t.flags&128?(t.lanes=n,t):(n=r!==null,e=e!==null&&e.memoizedState!==null,n&&(r=t.child,a=null,r.alternate!==null&&r.alternate.memoizedState!==null&&r.alternate.memoizedState.cachePool!==null&&(a=r.alternate.memoizedState.cachePool.pool),o=null,r.memoizedState!==null&&r.memoizedState.cachePool!==null&&(o=r.memoizedState.cachePool.pool),o!==a&&(r.flags|=2048)),n!==e&&n&&(t.child.flags|=8192),u1(t,t.updateQueue),f1(t),null);case 4:return Se(),e===null&&u6(t.stateNode.containerInfo),t.flags|=67108864,f1(t),null;case 10:return mu(t.type),f1(t),null;case 19:if(sp(t),(r=t.memoizedState)===null)return f1(t),null;if(a=!!(t.flags&128),(o=r.rendering)===null){if(a)d1(r,!1);else{if(t2!==0||e!==null&&e.flags&128)for(e=t.child;e!==null;){if((o=cp(e))!==null){for(t.flags|=128,d1(r,!1),e=o.updateQueue,t.updateQueue=e,u1(t,e),t.subtreeFlags=0,e=n,n=t.child;n!==null;)rl(n,e),n=n.sibling;return op(t,ap.current&1|2),U&&bl(t,r.treeForkCount),t.child}e=e.sibling}r.tail!==null&&ut()>f2&&(t.flags|=128,a=!0,d1(r,!1),t.lanes=4194304)}}else{if(!a){if((e=cp(o))!==null){if(t.flags|=128,a=!0,e=e.updateQueue,t.updateQueue=e,u1(t,e),d1(r,!0),r.tail===null&&r.tailMode!==`collapsed`&&r.tailMode!==`visible`&&!o.alternate&&!U)return f1(t),null}else 2*ut()-r.renderingStartTime>f2&&n!==536870912&&(t.flags|=128,a=!0,d1(r,!1),t.lanes=4194304)}r.isBackwards?(o.sibling=t.child,t.child=o):((e=r.last)===null?t.child=o:e.sibling=o,r.last=o)}if(r.tail!==null){e=r.tail;e:{for(n=e;n!==null;){if(n.alternate!==null){n=!1;break e}n=n.sibling}n=!0}return r.rendering=e,r.tail=e.sibling,r.renderingStartTime=ut(),e.sibling=null,o=ap.current,o=a?o&1|2:o&1,r.tailMode===`visible`||r.tailMode===`collapsed`||!n||U?op(t,o):(n=o,R(Tf,t),R(ap,n),Ef===null&&(Ef=t)),U&&bl(t,r.treeForkCount),e}return f1(t),null;case 22:case 23:return ip(t),wf(),r=t.memoizedState!==null,e===null?r&&(t.flags|=8192):e.memoizedState!==null!==r&&(t.flags|=8192),r?n&536870912&&!(t.flags&128)&&(f1(t),t.subtreeFlags&6&&(t.flags|=8192)):f1(t),(n=t.updateQueue)!==null&&u1(t,n.retryQueue),n=null,e!==null&&e.memoizedState!==null&&e.memoizedState.cachePool!==null&&(n=e.memoizedState.cachePool.pool),r=null,t.memoizedState!==null&&t.memoizedState.cachePool!==null&&(r=t.memoizedState.cachePool.pool),r!==n&&(t.flags|=2048),e!==null&&ge(fd),null;case 24:return n=null,e!==null&&(n=e.memoizedState.cache),t.memoizedState.cache!==n&&(t.flags|=2048),mu(Eu),f1(t),null;case 25:return null;case 30:return t.flags|=33554432,f1(t),null}throw Error(i(156,t.tag))}function m1(e,t){switch(Cl(t),t.tag){case 1:return(e=t.flags)&65536?(t.flags=e&-65537|128,t):null;case 3:return mu(Eu),Se(),(e=t.flags)&65536&&!(e&128)?(t.flags=e&-65537|128,t):null;case 26:case 27:case 5:return we(t),null;case 31:if(t.memoizedState!==null){if(ip(t),t.alternate===null)throw Error(i(340));su()}return(e=t.flags)&65536?(t.flags=e&-65537|128,t):null;case 13:if(ip(t),(e=t.memoizedState)!==null&&e.dehydrated!==null){if(t.alternate===null)throw Error(i(340));su()}return(e=t.flags)&65536?(t.flags=e&-65537|128,t):null;case 19:return sp(t),(e=t.flags)&65536?(t.flags=e&-65537|128,(e=t.memoizedState)!==null&&(e.rendering=null,e.tail=null),t.flags|=4,t):null;case 4:return Se(),null;case 10:return mu(t.type),null;case 22:case 23:return ip(t),wf(),e!==null&&ge(fd),(e=t.flags)&65536?(t.flags=e&-65537|128,t):null;case 24:return mu(Eu),null;default:return null}}function h1(e,t){switch(Cl(t),t.tag){case 3:mu(Eu),Se();break;case 26:case 27:case 5:we(t);break;case 4:Se();break;case 31:t.memoizedState!==null&&ip(t);break;case 13:ip(t);break;case 19:sp(t);break;case 10:mu(t.type);break;case 22:case 23:ip(t),wf(),e!==null&&ge(fd);break;case 24:mu(Eu)}}function g1(e,t){try{var n=t.updateQueue,r=n===null?null:n.lastEffect;if(r!==null){var i=r.next;n=i;do{if((n.tag&e)===e){r=void 0;var a=n.create,o=n.inst;r=a(),o.destroy=r}n=n.next}while(n!==i)}}catch(e){c3(t,t.return,e)}}function _1(e,t,n){try{var r=t.updateQueue,i=r===null?null:r.lastEffect;if(i!==null){var a=i.next;r=a;do{if((r.tag&e)===e){var o=r.inst,s=o.destroy;if(s!==void 0){o.destroy=void 0,i=t;var c=n,l=s;try{l()}catch(e){c3(i,c,e)}}}r=r.next}while(r!==a)}}catch(e){c3(t,t.return,e)}}function v1(e){var t=e.updateQueue;if(t!==null){var n=e.stateNode;try{yf(t,n)}catch(t){c3(e,e.return,t)}}}function y1(e,t,n){n.props=_g(e.type,e.memoizedProps),n.state=e.memoizedState;try{n.componentWillUnmount()}catch(n){c3(e,t,n)}}function b1(e,t){try{var n=e.ref;if(n!==null){switch(e.tag){case 26:case 27:case 5:var r=e.stateNode;break;case 30:var i=e.stateNode,a=fc(e.memoizedProps,i);(i.ref===null||i.ref.name!==a)&&(i.ref=e8(a)),r=i.ref;break;case 7:if(e.stateNode===null){var o=new t8(e);f(e.child,!1,v8,o,void 0,void 0),e.stateNode=o}r=e.stateNode;break;default:r=e.stateNode}typeof n==`function`?e.refCleanup=n(r):n.current=r}}catch(n){c3(e,t,n)}}function x1(e,t){var n=e.ref,r=e.refCleanup;if(n!==null){if(typeof r==`function`)try{r()}catch(n){c3(e,t,n)}finally{e.refCleanup=null,(e=e.alternate)!=null&&(e.refCleanup=null)}else if(typeof n==`function`)try{n(null)}catch(n){c3(e,t,n)}else n.current=null}}function S1(e,t){if((e.tag===5||e.tag===27||e.tag===6)&&e.alternate===null&&t!==null)for(var n=0;n<t.length;n++)b8(e.stateNode,t[n])}function C1(e){for(var t=e.return;t!==null&&(E1(t)&&b8(e.stateNode,t.stateNode),!T1(t));)t=t.return}function w1(e){for(var t=e.return;t!==null&&(E1(t)&&x8(e.stateNode,t.stateNode),!T1(t));)t=t.return}function T1(e){return e.tag===5||e.tag===3||e.tag===27}function E1(e){return e&&e.tag===7&&e.stateNode!==null}function e0(e){var t=e.type,n=e.memoizedProps,r=e.stateNode;try{switch(t){case`button`:case`input`:case`select`:case`textarea`:n.autoFocus&&r.focus();break;case`img`:n.src?r.src=n.src:n.srcSet&&(r.srcset=n.srcSet)}}catch(t){c3(e,e.return,t)}}function t0(e,t,n){try{var r=e.stateNode;T6(r,e.type,n,t),r[xn]=t}catch(t){c3(e,e.return,t)}}function n0(e){return e.tag===5||e.tag===3||e.tag===26||e.tag===27&&hb(e.type)||e.tag===4}function r0(e){e:for(;;){for(;e.sibling===null;){if(e.return===null||n0(e.return))return null;e=e.return}for(e.sibling.return=e.return,e=e.sibling;e.tag!==5&&e.tag!==6&&e.tag!==18;){if(e.tag===27&&hb(e.type)||e.flags&2||e.child===null||e.tag===4)continue e;e.child.return=e,e=e.child}if(!(e.flags&2))return e.stateNode}}function i0(e,t,n,r){var i=e.tag;if(i===5||i===6)i=e.stateNode,t?(n.nodeType===9?n.body:n.nodeName===`HTML`?n.ownerDocument.body:n).insertBefore(i,t):((t=n.nodeType===9?n.body:n.nodeName===`HTML`?n.ownerDocument.body:n).appendChild(i),(n=n._reactRootContainer)!=null||t.onclick!==null||(t.onclick=mi)),S1(e,r),V=!0;else if(i!==4&&(i===27&&(S1(e,r),r=null,hb(e.type)&&(n=e.stateNode,t=null)),(e=e.child)!==null))for(i0(e,t,n,r),e=e.sibling;e!==null;)i0(e,t,n,r),e=e.sibling}function a0(e,t,n,r){var i=e.tag;if(i===5||i===6)i=e.stateNode,t?n.insertBefore(i,t):n.appendChild(i),S1(e,r),V=!0;else if(i!==4&&(i===27&&(S1(e,r),r=null,hb(e.type)&&(n=e.stateNode)),(e=e.child)!==null))for(a0(e,t,n,r),e=e.sibling;e!==null;)a0(e,t,n,r),e=e.sibling}function o0(e){var t=e.stateNode,n=e.memoizedProps;try{for(var r=e.type,i=t.attributes;i.length;)t.removeAttributeNode(i[0]);C6(t,r,n),t[bn]=e,t[xn]=n}catch(t){c3(e,e.return,t)}}var s0=!1,c0=null;function l0(e){(e.tag===30||e.subtreeFlags&33554432)&&(s0=!0)}var u0=null;function d0(){var e=u0;return u0=null,e}var f0=0;function p0(e,t,n,r,i){return f0=0,m0(e.child,t,n,r,i)}function m0(e,t,n,r,i){for(var a=!1;e!==null;){if(e.tag===5){var o=e.stateNode;if(r!==null){var s=xb(o);r.push(s),s.view&&(a=!0)}else a||xb(o).view&&(a=!0);s0=!0,vb(o,f0===0?t:t+`_`+f0,n),f0++}else e.tag===22&&e.memoizedState!==null||e.tag===30&&i||m0(e.child,t,n,r,i)&&(a=!0);e=e.sibling}return a}function h0(e,t){for(;e!==null;)e.tag===5?yb(e.stateNode,e.memoizedProps):e.tag===22&&e.memoizedState!==null||e.tag===30&&t||h0(e.child,t),e=e.sibling}function g0(e){if(e.subtreeFlags&18874368)for(e=e.child;e!==null;){if((e.tag!==22||e.memoizedState===null)&&(g0(e),e.tag===30&&e.flags&18874368&&e.stateNode.paired)){var t=e.memoizedProps;if(t.name==null||t.name===`auto`)throw Error(i(544));var n=t.name;(t=mc(t.default,t.share))!==`none`&&(p0(e,n,t,null,!1)||h0(e.child,!1))}e=e.sibling}}function _0(e,t){if(e.tag===30){var n=e.stateNode,r=e.memoizedProps,i=fc(r,n),a=mc(r.default,n.paired?r.share:r.enter);a===`none`?g0(e):p0(e,i,a,null,!1)?(g0(e),n.paired||t||n4(e,r.onEnter)):h0(e.child,!1)}else if(e.subtreeFlags&33554432)for(e=e.child;e!==null;)_0(e,t),e=e.sibling;else g0(e)}function v0(e){if(c0!==null&&c0.size!==0){var t=c0;if(e.subtreeFlags&18874368)for(e=e.child;e!==null;){if(e.tag!==22||e.memoizedState===null){if(e.tag===30&&e.flags&18874368){var n=e.memoizedProps,r=n.name;if(r!=null&&r!==`auto`){var i=t.get(r);if(i!==void 0){var a=mc(n.default,n.share);if(a!==`none`&&(p0(e,r,a,null,!1)?(a=e.stateNode,i.paired=a,a.paired=i,n4(e,n.onShare)):h0(e.child,!1)),t.delete(r),t.size===0)break}}}v0(e)}e=e.sibling}}}function y0(e){if(e.tag===30){var t=e.memoizedProps,n=fc(t,e.stateNode),r=c0===null?void 0:c0.get(n),i=mc(t.default,r===void 0?t.exit:t.share);i!==`none`&&(p0(e,n,i,null,!1)?r===void 0?n4(e,t.onExit):(i=e.stateNode,r.paired=i,i.paired=r,c0.delete(n),n4(e,t.onShare)):h0(e.child,!1)),c0!==null&&v0(e)}else if(e.subtreeFlags&33554432)for(e=e.child;e!==null;)y0(e),e=e.sibling;else c0!==null&&v0(e)}function b0(e){for(e=e.child;e!==null;){if(e.tag===30){var t=e.memoizedProps,n=fc(t,e.stateNode);t=mc(t.default,t.update),e.flags&=-5,t!==`none`&&p0(e,n,t,e.memoizedState=[],!1)}else e.subtreeFlags&33554432&&b0(e);e=e.sibling}}function x0(e){if(e.subtreeFlags&18874368)for(e=e.child;e!==null;){if(e.tag!==22||e.memoizedState===null){if(e.tag===30&&e.flags&18874368){var t=e.stateNode;t.paired!==null&&(t.paired=null,h0(e.child,!1))}x0(e)}e=e.sibling}}function S0(e){if(e.tag===30)e.stateNode.paired=null,h0(e.child,!1),x0(e);else if(e.subtreeFlags&33554432)for(e=e.child;e!==null;)S0(e),e=e.sibling;else x0(e)}function C0(e){for(e=e.child;e!==null;)e.tag===30?h0(e.child,!1):e.subtreeFlags&33554432&&C0(e),e=e.sibling}function w0(e,t,n,r,i,a,o){for(var s=!1;t!==null;){if(t.tag===5){var c=t.stateNode;if(a!==null&&f0<a.length){var l=a[f0],u=xb(c);(l.view||u.view)&&(s=!0);var d;if(d=!(e.flags&4)){if(u.clip)d=!0;else{d=l.rect;var f=u.rect;d=d.y!==f.y||d.x!==f.x||d.height!==f.height||d.width!==f.width}}d&&(e.flags|=4),u.abs?u=!l.abs:(l=l.rect,u=u.rect,u=l.height!==u.height||l.width!==u.width),u&&(e.flags|=32)}else e.flags|=32;e.flags&4&&vb(c,f0===0?n:n+`_`+f0,i),s&&e.flags&4||(u0===null&&(u0=[]),u0.push(c,f0===0?r:r+`_`+f0,t.memoizedProps)),f0++}else(t.tag!==22||t.memoizedState===null)&&(t.tag===30&&o?e.flags|=t.flags&32:w0(e,t.child,n,r,i,a,o)&&(s=!0));t=t.sibling}return s}function T0(e,t){for(e=e.child;e!==null;){if(e.tag===30){var n=e.memoizedProps,r=e.stateNode,i=fc(n,r),a=mc(n.default,n.update);if(t){r=r.clones;var o=r===null?null:r.map(Sb)}else o=e.memoizedState,e.memoizedState=null;r=e;var s=e.child;f0=0,i=w0(r,s,i,i,a,o,!1),e.flags&4&&i&&(t||n4(e,n.onUpdate))}else e.subtreeFlags&33554432&&T0(e,t);e=e.sibling}}var E0=!1,q=!1,ev=!1,tv=!1,nv=typeof WeakSet==`function`?WeakSet:Set,rv=null,iv=!1,av=!1,ov=!1,sv=!1;function cv(e,t,n){if(e=e.containerInfo,tb=T5,e=hs(e),gs(e)){if(`selectionStart`in e)var r={start:e.selectionStart,end:e.selectionEnd};else e:{r=(r=e.ownerDocument)&&r.defaultView||window;var i=r.getSelection&&r.getSelection();if(i&&i.rangeCount!==0){r=i.anchorNode;var a=i.anchorOffset,o=i.focusNode;i=i.focusOffset;try{r.nodeType,o.nodeType}catch{r=null;break e}var s=0,c=-1,l=-1,u=0,d=0,f=e,p=null;t:for(;;){for(var m;f!==r||a!==0&&f.nodeType!==3||(c=s+a),f!==o||i!==0&&f.nodeType!==3||(l=s+i),f.nodeType===3&&(s+=f.nodeValue.length),(m=f.firstChild)!==null;)p=f,f=m;for(;;){if(f===e)break t;if(p===r&&++u===a&&(c=s),p===o&&++d===i&&(l=s),(m=f.nextSibling)!==null)break;f=p,p=f.parentNode}f=m}r=c===-1||l===-1?null:{start:c,end:l}}else r=null}r||={start:0,end:0}}else r=null;for(nb={focusedElem:e,selectionRange:r},T5=!1,n=(n&335544064)===n,rv=t,t=n?9270:1024;rv!==null;){if(e=rv,n&&(r=e.deletions)!==null)for(a=0;a<r.length;a++)n&&y0(r[a]);if(e.alternate===null&&e.flags&2)n&&l0(e),lv(n);else{if(e.tag===22){if(r=e.alternate,e.memoizedState!==null){r!==null&&r.memoizedState===null&&n&&y0(r),lv(n);continue}if(r!==null&&r.memoizedState!==null){n&&l0(e),lv(n);continue}}r=e.child,(e.subtreeFlags&t)!==0&&r!==null?(r.return=e,rv=r):(n&&b0(e),lv(n))}}c0=null}function lv(e){for(;rv!==null;){var t=rv,n=e,r=t.alternate,a=t.flags;switch(t.tag){case 0:case 11:case 15:break;case 1:if(a&1024&&r!==null){n=void 0,a=r.memoizedProps,r=r.memoizedState;var o=t.stateNode;try{var s=_g(t.type,a);n=o.getSnapshotBeforeUpdate(s,r),o.__reactInternalSnapshotBeforeUpdate=n}catch(e){c3(t,t.return,e)}}break;case 3:if(a&1024){if(r=t.stateNode.containerInfo,(n=r.nodeType)===9)S8(r);else if(n===1)switch(r.nodeName){case`HEAD`:case`HTML`:case`BODY`:S8(r);break;default:r.textContent=``}}break;case 5:case 26:case 27:case 6:case 4:case 17:break;case 30:n&&r!==null&&(n=fc(r.memoizedProps,r.stateNode),a=t.memoizedProps,(a=mc(a.default,a.update))!==`none`&&p0(r,n,a,r.memoizedState=[],!0));break;default:if(a&1024)throw Error(i(163))}if((r=t.sibling)!==null){r.return=t.return,rv=r;break}rv=t.return}}function uv(e,t,n){var r=n.flags;switch(n.tag){case 0:case 11:case 15:ry(e,n),r&4&&g1(5,n);break;case 1:if(ry(e,n),r&4){if(e=n.stateNode,t===null)try{e.componentDidMount()}catch(e){c3(n,n.return,e)}else{var i=_g(n.type,t.memoizedProps);t=t.memoizedState;try{e.componentDidUpdate(i,t,e.__reactInternalSnapshotBeforeUpdate)}catch(e){c3(n,n.return,e)}}}r&64&&v1(n),r&512&&b1(n,n.return);break;case 3:if(ry(e,n),r&64&&(e=n.updateQueue)!==null){if(t=null,n.child!==null)switch(n.child.tag){case 27:case 5:case 1:t=n.child.stateNode}try{yf(e,t)}catch(e){c3(n,n.return,e)}}break;case 27:t===null&&r&4&&o0(n);case 26:case 5:ry(e,n),t===null&&r&4&&e0(n),r&512&&b1(n,n.return);break;case 12:ry(e,n);break;case 31:ry(e,n),r&4&&yv(e,n);break;case 13:ry(e,n),r&4&&bv(e,n),r&64&&(e=n.memoizedState)!==null&&(e=e.dehydrated)!==null&&(n=f3.bind(null,n),tx(e,n));break;case 22:if(!(r=n.memoizedState!==null||E0)){var a=t!==null&&t.memoizedState!==null||q;t=E0,i=q,E0=r,(q=a)&&!i?(r=2,n.subtreeFlags&8772&&(r|=1),ay(e,n,r)):ry(e,n),E0=t,q=i}break;case 30:ry(e,n),r&512&&b1(n,n.return);break;case 7:r&512&&b1(n,n.return);default:ry(e,n)}}function dv(e,t){for(e=e.child;e!==null;)fv(e,t),e=e.sibling}function fv(e,t){switch(e.tag){case 5:case 26:try{var n=e.stateNode;if(t){var r=n.style;typeof r.setProperty==`function`?r.setProperty(`display`,`none`,`important`):r.display=`none`}else{var i=e.stateNode,a=e.memoizedProps.style,o=a!=null&&a.hasOwnProperty(`display`)?a.display:null;i.style.display=o==null||typeof o==`boolean`?``:(``+o).trim()}}catch(t){c3(e,e.return,t)}pv(e,t);break;case 6:try{e.stateNode.nodeValue=t?``:e.memoizedProps,V=!0}catch(t){c3(e,e.return,t)}break;case 18:try{var s=e.stateNode;t?_b(s,!0):_b(e.stateNode,!1)}catch(t){c3(e,e.return,t)}break;case 22:case 23:e.memoizedState===null&&dv(e,t);break;default:dv(e,t)}}function pv(e,t){if(e.subtreeFlags&67108864)for(e=e.child;e!==null;){e:{var n=e,r=t;switch(n.tag){case 4:fv(n,r);break e;case 22:n.memoizedState===null&&pv(n,r);break e;default:pv(n,r)}}e=e.sibling}}function mv(e){var t=e.alternate;t!==null&&(e.alternate=null,mv(t)),e.child=null,e.deletions=null,e.sibling=null,e.tag===5&&(t=e.stateNode)!==null&&tr(t),e.stateNode=null,e.return=null,e.dependencies=null,e.memoizedProps=null,e.memoizedState=null,e.pendingProps=null,e.stateNode=null,e.updateQueue=null}var hv=null,gv=!1;function _v(e,t,n){for(n=n.child;n!==null;)vv(e,t,n),n=n.sibling}function vv(e,t,n){if(bt&&typeof bt.onCommitFiberUnmount==`function`)try{bt.onCommitFiberUnmount(yt,n)}catch{}switch(n.tag){case 26:q||x1(n,t),_v(e,t,n),n.memoizedState?n.memoizedState.count--:n.stateNode&&!q&&(n=n.stateNode).parentNode.removeChild(n);break;case 27:q||x1(n,t),w1(n);var r=hv,i=gv;hb(n.type)&&(hv=n.stateNode,gv=!1),_v(e,t,n),cx(n.stateNode,n.type,n.memoizedProps),hv=r,gv=i;break;case 5:q||x1(n,t),w1(n);case 6:if(n.tag===6&&w1(n),r=hv,i=gv,hv=null,_v(e,t,n),hv=r,gv=i,hv!==null){if(gv)try{(hv.nodeType===9?hv.body:hv.nodeName===`HTML`?hv.ownerDocument.body:hv).removeChild(n.stateNode),V=!0}catch(e){c3(n,t,e)}else try{hv.removeChild(n.stateNode),V=!0}catch(e){c3(n,t,e)}}break;case 18:hv!==null&&(gv?(e=hv,gb(e.nodeType===9?e.body:e.nodeName===`HTML`?e.ownerDocument.body:e,n.stateNode),w7(e)):gb(hv,n.stateNode));break;case 4:r=hv,i=gv,hv=n.stateNode.containerInfo,gv=!0,_v(e,t,n),hv=r,gv=i;break;case 0:case 11:case 14:case 15:_1(2,n,t),q||_1(4,n,t),_v(e,t,n);break;case 1:q||(x1(n,t),typeof(r=n.stateNode).componentWillUnmount==`function`&&y1(n,t,r)),_v(e,t,n);break;case 21:_v(e,t,n);break;case 22:q=(r=q)||n.memoizedState!==null,_v(e,t,n),q=r;break;case 30:x1(n,t),_v(e,t,n);break;case 7:q||x1(n,t),_v(e,t,n);break;default:_v(e,t,n)}}function yv(e,t){if(t.memoizedState===null&&(e=t.alternate)!==null&&(e=e.memoizedState)!==null){e=e.dehydrated;try{w7(e)}catch(e){c3(t,t.return,e)}}}function bv(e,t){if(t.memoizedState===null&&(e=t.alternate)!==null&&(e=e.memoizedState)!==null&&(e=e.dehydrated)!==null)try{w7(e)}catch(e){c3(t,t.return,e)}}function xv(e){switch(e.tag){case 31:case 13:case 19:var t=e.stateNode;return t===null&&(t=e.stateNode=new nv),t;case 22:return e=e.stateNode,(t=e._retryCache)===null&&(t=e._retryCache=new nv),t;default:throw Error(i(435,e.tag))}}function Sv(e,t){var n=xv(e);t.forEach(function(t){if(!n.has(t)){n.add(t);var r=p3.bind(null,e,t);t.then(r,r)}})}function Cv(e,t,n){var r=t.deletions;if(r!==null)for(var a=0;a<r.length;a++){var o=r[a],s=e,c=t,l=c;e:for(;l!==null;){switch(l.tag){case 27:if(hb(l.type)){hv=l.stateNode,gv=!1;break e}break;case 5:hv=l.stateNode,gv=!1;break e;case 3:case 4:hv=l.stateNode.containerInfo,gv=!0;break e}l=l.return}if(hv===null)throw Error(i(160));vv(s,c,o),hv=null,gv=!1,(s=o.alternate)!==null&&(s.return=null),o.return=null}if(t.subtreeFlags&13886)for(t=t.child;t!==null;)Tv(t,e,n),t=t.sibling}var wv=null;function Tv(e,t,n){var r=e.alternate,a=e.flags;switch(e.tag){case 0:case 11:case 14:case 15:if(a&4&&(r=e.updateQueue,(r=r===null?null:r.events)!==null))for(var o=0;o<r.length;o++){var s=r[o];s.ref.impl=s.nextImpl}Cv(t,e,n),Ev(e),a&4&&(_1(3,e,e.return),g1(3,e),_1(5,e,e.return));break;case 1:Cv(t,e,n),Ev(e),a&512&&(q||r===null||x1(r,r.return)),a&64&&E0&&(e=e.updateQueue)!==null&&(t=e.callbacks)!==null&&(n=e.shared.hiddenCallbacks,e.shared.hiddenCallbacks=n===null?t:n.concat(t));break;case 26:if(o=wv,Cv(t,e,n),Ev(e),a&512&&(q||r===null||x1(r,r.return)),a&4){if(a=r===null?null:r.memoizedState,n=e.memoizedState,r===null){if(n===null){if(e.stateNode===null){if(E0)e.stateNode=ob(e.type,e.memoizedProps,t.containerInfo,e);else{e:{t=e.type,n=e.memoizedProps,a=o.ownerDocument||o;t:switch(t){case`title`:(!(r=a.getElementsByTagName(`title`)[0])||r[En]||r[bn]||r.namespaceURI===`http://www.w3.org/2000/svg`||r.hasAttribute(`itemprop`))&&(r=a.createElement(t),a.head.insertBefore(r,a.querySelector(`head > title`))),C6(r,t,n),r[bn]=e,or(r),t=r;break e;case`link`:if(o=t5(`link`,`href`,a).get(t+(n.href||``))){for(s=0;s<o.length;s++)if((r=o[s]).getAttribute(`href`)===(n.href==null||n.href===``?null:n.href)&&r.getAttribute(`rel`)===(n.rel==null?null:n.rel)&&r.getAttribute(`title`)===(n.title==null?null:n.title)&&r.getAttribute(`crossorigin`)===(n.crossOrigin==null?null:n.crossOrigin)){o.splice(s,1);break t}}r=a.createElement(t),C6(r,t,n),a.head.appendChild(r);break;case`meta`:if(o=t5(`meta`,`content`,a).get(t+(n.content||``))){for(s=0;s<o.length;s++)if((r=o[s]).getAttribute(`content`)===(n.content==null?null:``+n.content)&&r.getAttribute(`name`)===(n.name==null?null:n.name)&&r.getAttribute(`property`)===(n.property==null?null:n.property)&&r.getAttribute(`http-equiv`)===(n.httpEquiv==null?null:n.httpEquiv)&&r.getAttribute(`charset`)===(n.charSet==null?null:n.charSet)){o.splice(s,1);break t}}r=a.createElement(t),C6(r,t,n),a.head.appendChild(r);break;default:throw Error(i(468,t))}r[bn]=e,or(r),t=r}e.stateNode=t}}else E0||n5(o,e.type,e.stateNode)}else e.stateNode=Cx(o,n,e.memoizedProps)}else a===n?n===null&&e.stateNode!==null&&t0(e,e.memoizedProps,r.memoizedProps):(a===null?(t=r.stateNode)===null||q||t.parentNode.removeChild(t):a.count--,n===null?E0||n5(o,e.type,e.stateNode):Cx(o,n,e.memoizedProps))}break;case 27:Cv(t,e,n),Ev(e),a&512&&(q||r===null||x1(r,r.return)),r!==null&&a&4&&t0(e,e.memoizedProps,r.memoizedProps);break;case 5:if(o=ev,ev=!1,Cv(t,e,n),ev=o,Ev(e),a&512&&(q||r===null||x1(r,r.return)),e.flags&32){t=e.stateNode;try{oi(t,``),V=!0}catch(t){c3(e,e.return,t)}}a&4&&e.stateNode!=null&&(t=e.memoizedProps,t0(e,t,r===null?t:r.memoizedProps)),a&1024&&(tv=!0);break;case 6:if(Cv(t,e,n),Ev(e),a&4){if(e.stateNode===null)throw Error(i(162));t=e.memoizedProps,n=e.stateNode;try{n.nodeValue=t,V=!0}catch(t){c3(e,e.return,t)}}break;case 3:if(V=!1,e5=null,o=wv,wv=fx(t.containerInfo),Cv(t,e,n),wv=o,Ev(e),a&4&&r!==null&&r.memoizedState.isDehydrated)try{w7(t.containerInfo)}catch(t){c3(e,e.return,t)}tv&&(tv=!1,ey(e)),V=!1;break;case 4:a=ev,ev=E0,r=gr(),o=wv,wv=fx(e.stateNode.containerInfo),Cv(t,e,n),Ev(e),wv=o,V&&av&&(ov=!0),V=r,ev=a;break;case 12:Cv(t,e,n),Ev(e);break;case 31:Cv(t,e,n),Ev(e),a&4&&(t=e.updateQueue)!==null&&(e.updateQueue=null,Sv(e,t));break;case 13:Cv(t,e,n),Ev(e),e.child.flags&8192&&e.memoizedState!==null!=(r!==null&&r.memoizedState!==null)&&(u2=ut()),a&4&&(t=e.updateQueue)!==null&&(e.updateQueue=null,Sv(e,t));break;case 22:o=e.memoizedState!==null,s=r!==null&&r.memoizedState!==null;var c=E0,l=q,u=ev;E0=c||o,ev=u||o,q=l||s,Cv(t,e,n),q=l,ev=u,E0=c,Ev(e),a&8192&&(t=e.stateNode,t._visibility=o?t._visibility&-2:t._visibility|1,!o||r===null||s||E0||q||(t=s||q,n=E0,r=q,E0=o||E0,q=t,iy(e,2),E0=n,q=r),!o&&ev||dv(e,o)),a&4&&(t=e.updateQueue)!==null&&(n=t.retryQueue)!==null&&(t.retryQueue=null,Sv(e,n));break;case 19:Cv(t,e,n),Ev(e),a&4&&(t=e.updateQueue)!==null&&(e.updateQueue=null,Sv(e,t));break;case 30:a&512&&(q||r===null||x1(r,r.return)),a=gr(),o=av,s=(n&335544064)===n,c=e.memoizedProps,av=s&&mc(c.default,c.update)!==`none`,Cv(t,e,n),Ev(e),s&&r!==null&&V&&(e.flags|=4),av=o,V=a;break;case 21:break;case 7:a&512&&(q||r===null||x1(r,r.return)),r&&r.stateNode!==null&&(r.stateNode._fragmentFiber=e);default:Cv(t,e,n),Ev(e)}}function Ev(e){var t=e.flags;if(t&2){try{for(var n,r=e.return;r!==null;){if(n0(r)){n=r;break}r=r.return}r=null;for(var a=e.return;a!==null;){if(E1(a)){var o=a.stateNode;r===null?r=[o]:r.push(o)}if(T1(a))break;a=a.return}var s=r;if(n==null)throw Error(i(160));switch(n.tag){case 27:var c=n.stateNode;a0(e,r0(e),c,s);break;case 5:var l=n.stateNode;n.flags&32&&(oi(l,``),n.flags&=-33),a0(e,r0(e),l,s);break;case 3:case 4:var u=n.stateNode.containerInfo;i0(e,r0(e),u,s);break;default:throw Error(i(161))}}catch(t){c3(e,e.return,t)}e.flags&=-3}t&4096&&(e.flags&=-4097)}function ey(e){if(e.subtreeFlags&1024)for(e=e.child;e!==null;){var t=e;ey(t),t.tag===5&&t.flags&1024&&(t=t.stateNode,T5=!0,t.reset(),T5=!1),e=e.sibling}}function ty(e,t){if(t.subtreeFlags&9270)for(t=t.child;t!==null;)ny(t,e),t=t.sibling;else T0(t,!1)}function ny(e,t){var n=e.alternate;if(n===null)_0(e,!1);else switch(e.tag){case 3:if(sv=iv=!1,d0(),ty(t,e),!iv&&!ov){if((e=u0)!==null)for(var r=0;r<e.length;r+=3){n=e[r];var i=e[r+1];yb(n,e[r+2]),(n=n.ownerDocument.documentElement)!==null&&n.animate({opacity:[0,0],pointerEvents:[`none`,`none`]},{duration:0,fill:`forwards`,pseudoElement:`::view-transition-group(`+i+`)`})}e=t.containerInfo,(e=e.nodeType===9?e.documentElement:e.ownerDocument.documentElement)!==null&&e.style.viewTransitionName===``&&(e.style.viewTransitionName=`none`,e.animate({opacity:[0,0],pointerEvents:[`none`,`none`]},{duration:0,fill:`forwards`,pseudoElement:`::view-transition-group(root)`}),e.animate({width:[0,0],height:[0,0]},{duration:0,fill:`forwards`,pseudoElement:`::view-transition`})),sv=!0}u0=null;break;case 5:ty(t,e);break;case 4:r=iv,iv=!1,ty(t,e),iv&&(ov=!0),iv=r;break;case 22:e.memoizedState===null&&(n.memoizedState===null?ty(t,e):_0(e,!1));break;case 30:r=iv,i=d0(),iv=!1,ty(t,e),iv&&(e.flags|=4);var a=e.memoizedProps,o=e.stateNode;t=fc(a,o),o=fc(n.memoizedProps,o);var s=mc(a.default,a.update);s===`none`?t=!1:(a=n.memoizedState,n.memoizedState=null,n=e.child,f0=0,t=w0(e,n,t,o,s,a,!0),f0!==(a===null?0:a.length)&&(e.flags|=32)),e.flags&4&&t?(n4(e,e.memoizedProps.onUpdate),u0=i):i!==null&&(i.push.apply(i,u0),u0=i),iv=e.flags&32?!0:r;break;default:ty(t,e)}}function ry(e,t){if(t.subtreeFlags&8772)for(t=t.child;t!==null;)uv(e,t.alternate,t),t=t.sibling}function iy(e,t){for(e=e.child;e!==null;){var n=e,r=t;switch(n.tag){case 0:case 11:case 14:case 15:_1(4,n,n.return),iy(n,r);break;case 1:x1(n,n.return);var i=n.stateNode;typeof i.componentWillUnmount==`function`&&y1(n,n.return,i),iy(n,r);break;case 27:r&2&&cx(n.stateNode,n.type,n.memoizedProps);case 5:x1(n,n.return),n.tag!==5&&n.tag!==27||w1(n),iy(n,r);break;case 6:w1(n);break;case 26:x1(n,n.return),i=n.stateNode,n.memoizedState!==null||i===null||q||i.parentNode.removeChild(i),iy(n,r);break;case 22:n.memoizedState===null&&iy(n,r);break;case 30:x1(n,n.return),iy(n,r);break;case 7:x1(n,n.return);default:iy(n,r)}e=e.sibling}}function ay(e,t,n){for(n=t.subtreeFlags&8772?n:n&-2,t=t.child;t!==null;){var r=t.alternate,i=e,a=t,o=a.flags,s=!!(n&1);switch(a.tag){case 0:case 11:case 15:ay(i,a,n),g1(4,a);break;case 1:if(ay(i,a,n),r=a,typeof(i=r.stateNode).componentDidMount==`function`)try{i.componentDidMount()}catch(e){c3(r,r.return,e)}if(r=a,(i=r.updateQueue)!==null){var c=r.stateNode;try{var l=i.shared.hiddenCallbacks;if(l!==null)for(i.shared.hiddenCallbacks=null,i=0;i<l.length;i++)vf(l[i],c)}catch(e){c3(r,r.return,e)}}s&&o&64&&v1(a),b1(a,a.return);break;case 27:n&2&&o0(a);case 5:a.tag!==5&&a.tag!==27||C1(a),ay(i,a,n),s&&r===null&&o&4&&e0(a),b1(a,a.return);break;case 6:C1(a);break;case 26:c=a.stateNode,a.memoizedState!==null||c===null||E0||n5(fx(c.ownerDocument),a.type,c),ay(i,a,n),s&&r===null&&o&4&&e0(a),b1(a,a.return);break;case 12:ay(i,a,n);break;case 31:ay(i,a,n),s&&o&4&&yv(i,a);break;case 13:ay(i,a,n),s&&o&4&&bv(i,a);break;case 22:a.memoizedState===null&&ay(i,a,n),b1(a,a.return);break;case 30:ay(i,a,n),b1(a,a.return);break;case 7:b1(a,a.return);default:ay(i,a,n)}t=t.sibling}}function oy(e,t){var n=null;e!==null&&e.memoizedState!==null&&e.memoizedState.cachePool!==null&&(n=e.memoizedState.cachePool.pool),e=null,t.memoizedState!==null&&t.memoizedState.cachePool!==null&&(e=t.memoizedState.cachePool.pool),e!==n&&(e!=null&&e.refCount++,n!=null&&td(n))}function sy(e,t){e=null,t.alternate!==null&&(e=t.alternate.memoizedState.cache),(t=t.memoizedState.cache)!==e&&(t.refCount++,e!=null&&td(e))}function cy(e,t,n,r){var i=(n&335544064)===n;if(t.subtreeFlags&(i?10262:10256))for(t=t.child;t!==null;)ly(e,t,n,r),t=t.sibling;else i&&C0(t)}function ly(e,t,n,r){var i=(n&335544064)===n;i&&t.alternate===null&&t.return!==null&&t.return.alternate!==null&&S0(t);var a=t.flags;switch(t.tag){case 0:case 11:case 15:cy(e,t,n,r),a&2048&&g1(9,t);break;case 1:cy(e,t,n,r);break;case 3:cy(e,t,n,r),i&&sv&&(e=e.containerInfo,(e=e.nodeType===9?e.body:e.nodeName===`HTML`?e.ownerDocument.body:e).style.viewTransitionName===`root`&&(e.style.viewTransitionName=``),(e=e.ownerDocument.documentElement)!==null&&e.style.viewTransitionName===`none`&&(e.style.viewTransitionName=``)),a&2048&&(a=null,t.alternate!==null&&(a=t.alternate.memoizedState.cache),(t=t.memoizedState.cache)!==a&&(t.refCount++,a!=null&&td(a)));break;case 12:if(a&2048){cy(e,t,n,r),a=t.stateNode;try{var o=t.memoizedProps,s=o.id,c=o.onPostCommit;typeof c==`function`&&c(s,t.alternate===null?`mount`:`update`,a.passiveEffectDuration,-0)}catch(e){c3(t,t.return,e)}}else cy(e,t,n,r);break;case 31:case 13:cy(e,t,n,r);break;case 23:break;case 22:o=t.stateNode,s=t.alternate,t.memoizedState===null?(i&&s!==null&&s.memoizedState!==null&&S0(t),o._visibility&2?cy(e,t,n,r):(o._visibility|=2,uy(e,t,n,r,!!(t.subtreeFlags&10256)||!1))):(i&&s!==null&&s.memoizedState===null&&S0(s),o._visibility&2?cy(e,t,n,r):dy(e,t)),a&2048&&oy(s,t);break;case 24:cy(e,t,n,r),a&2048&&sy(t.alternate,t);break;case 30:i&&(a=t.alternate)!==null&&(h0(a.child,!0),h0(t.child,!0)),cy(e,t,n,r);break;default:cy(e,t,n,r)}}function uy(e,t,n,r,i){for(i&&=!!(t.subtreeFlags&10256)||!1,t=t.child;t!==null;){var a=e,o=t,s=n,c=r,l=o.flags;switch(o.tag){case 0:case 11:case 15:uy(a,o,s,c,i),g1(8,o);break;case 23:break;case 22:var u=o.stateNode;o.memoizedState===null?(u._visibility|=2,uy(a,o,s,c,i)):u._visibility&2?uy(a,o,s,c,i):dy(a,o),i&&l&2048&&oy(o.alternate,o);break;case 24:uy(a,o,s,c,i),i&&l&2048&&sy(o.alternate,o);break;default:uy(a,o,s,c,i)}t=t.sibling}}function dy(e,t){if(t.subtreeFlags&10256)for(t=t.child;t!==null;){var n=e,r=t,i=r.flags;switch(r.tag){case 22:dy(n,r),i&2048&&oy(r.alternate,r);break;case 24:dy(n,r),i&2048&&sy(r.alternate,r);break;default:dy(n,r)}t=t.sibling}}var fy=8192;function py(e,t,n){if(e.subtreeFlags&fy)for(e=e.child;e!==null;)my(e,t,n),e=e.sibling}function my(e,t,n){switch(e.tag){case 26:py(e,t,n),e.flags&fy&&(e.memoizedState===null?(e=e.stateNode,(t&335544128)===t&&s5(n,e)):c5(n,wv,e.memoizedState,e.memoizedProps));break;case 5:py(e,t,n),e.flags&fy&&(e=e.stateNode,(t&335544128)===t&&s5(n,e));break;case 3:case 4:var r=wv;wv=fx(e.stateNode.containerInfo),py(e,t,n),wv=r;break;case 22:e.memoizedState===null&&((r=e.alternate)!==null&&r.memoizedState!==null?(r=fy,fy=16777216,py(e,t,n),fy=r):py(e,t,n));break;case 30:if((e.flags&fy)!==0&&(r=e.memoizedProps.name)!=null&&r!==`auto`){var i=e.stateNode;i.paired=null,c0===null&&(c0=new Map),c0.set(r,i)}py(e,t,n);break;default:py(e,t,n)}}function hy(e){var t=e.alternate;if(t!==null&&(e=t.child)!==null){t.child=null;do t=e.sibling,e.sibling=null,e=t;while(e!==null)}}function gy(e){var t=e.deletions;if(e.flags&16){if(t!==null)for(var n=0;n<t.length;n++){var r=t[n];rv=r,yy(r,e)}hy(e)}if(e.subtreeFlags&10256)for(e=e.child;e!==null;)_y(e),e=e.sibling}function _y(e){switch(e.tag){case 0:case 11:case 15:gy(e),e.flags&2048&&_1(9,e,e.return);break;case 3:case 12:gy(e);break;case 22:var t=e.stateNode;e.memoizedState!==null&&t._visibility&2&&(e.return===null||e.return.tag!==13)?(t._visibility&=-3,vy(e)):gy(e);break;default:gy(e)}}function vy(e){var t=e.deletions;if(e.flags&16){if(t!==null)for(var n=0;n<t.length;n++){var r=t[n];rv=r,yy(r,e)}hy(e)}for(e=e.child;e!==null;){switch((t=e).tag){case 0:case 11:case 15:_1(8,t,t.return),vy(t);break;case 22:(n=t.stateNode)._visibility&2&&(n._visibility&=-3,vy(t));break;default:vy(t)}e=e.sibling}}function yy(e,t){for(;rv!==null;){var n=rv;switch(n.tag){case 0:case 11:case 15:_1(8,n,t);break;case 23:case 22:if(n.memoizedState!==null&&n.memoizedState.cachePool!==null){var r=n.memoizedState.cachePool.pool;r!=null&&r.refCount++}break;case 24:td(n.memoizedState.cache)}if((r=n.child)!==null)r.return=n,rv=r;else for(n=e;rv!==null;){r=rv;var i=r.sibling,a=r.return;if(mv(r),r===n){rv=null;break}if(i!==null){i.return=a,rv=i;break}rv=a}}}var by={getCacheForType:function(e){var t=bu(Eu),n=t.data.get(e);return n===void 0&&(n=e(),t.data.set(e,n)),n},cacheSignal:function(){return bu(Eu).controller.signal}},xy=typeof WeakMap==`function`?WeakMap:Map,J=0,Sy=null,Y=null,X=0,Z=0,Cy=null,wy=!1,Ty=!1,Ey=!1,e2=0,t2=0,n2=0,r2=0,i2=0,a2=0,o2=0,s2=null,c2=null,l2=!1,u2=0,d2=0,f2=1/0,p2=null,m2=null,h2=0,g2=null,_2=null,v2=0,y2=0,b2=null,x2=null,S2=null,C2=null,w2=null,T2=0,E2=null;function e4(){return J&2&&X!==0?X&-X:I.T===null?_n():e6()}function t4(){if(a2===0){if(!(X&536870912)||U){var e=tn;!((tn<<=1)&3932160)&&(tn=262144),a2=e}else a2=536870912}return(e=Tf.current)!==null&&(e.flags|=32),a2}function n4(e,t){if(t!=null){var n=e.stateNode,r=n.ref;r===null&&(r=n.ref=e8(fc(e.memoizedProps,n))),C2===null&&(C2=[]),C2.push(t.bind(null,r))}}function r4(e,t,n){(e===Sy&&(Z===2||Z===9)||e.cancelPendingCommit!==null)&&(u4(e,0),s4(e,X,a2,!1)),un(e,n),J&2&&e===Sy||(e===Sy&&(!(J&2)&&(r2|=n),t2===4&&s4(e,X,a2,!1)),b3(e))}function i4(e,t,n){if(J&6)throw Error(i(327));var r=!n&&!(t&127)&&(t&e.expiredLanes)===0||on(e,t),a=r?Q(e,t):g4(e,t,!0),o=r;do{if(a===0){Ty&&!r&&s4(e,t,0,!1);break}if(n=e.current.alternate,o&&!o4(n))a=g4(e,t,!1),o=!1;else{if(a===2){if(o=t,e.errorRecoveryDisabledLanes&o)var s=0;else s=e.pendingLanes&-536870913,s=s===0?s&536870912?536870912:0:s;if(s!==0){t=s;e:{var c=e;a=s2;var l=c.current.memoizedState.isDehydrated;if(l&&(u4(c,s).flags|=256),(s=g4(c,s,!1))!==2&&s!==6){if(Ey&&!l){c.errorRecoveryDisabledLanes|=o,r2|=o,a=4;break e}o=c2,c2=a,o!==null&&(c2===null?c2=o:c2.push.apply(c2,o))}a=s}if(o=!1,a!==2)continue}}if(a===1){u4(e,0),s4(e,t,0,!0);break}e:{switch(r=e,o=a){case 0:case 1:throw Error(i(345));case 4:if((t&4194048)!==t&&(t&62914560)!==t)break;case 6:s4(r,t,a2,!wy);break e;case 2:c2=null;break;case 3:case 5:break;default:throw Error(i(329))}if((t&62914560)===t&&(a=u2+300-ut(),10<a)){if(s4(r,t,a2,!wy),an(r,0,!0)!==0)break e;v2=t,r.timeoutHandle=lb(a4.bind(null,r,n,c2,p2,l2,t,a2,r2,o2,wy,o,`Throttled`,-0,0),a);break e}a4(r,n,c2,p2,l2,t,a2,r2,o2,wy,o,null,-0,0)}break}}while(1);b3(e)}function a4(e,t,n,r,i,a,o,s,c,l,u,d,f,p){e.timeoutHandle=-1;var m=t.subtreeFlags,h=(a&335544064)===a;d=null,(h||m&8192||(m&16785408)==16785408)&&(d={stylesheets:null,count:0,imgCount:0,imgBytes:0,suspenseyImages:[],waitingForImages:!0,waitingForViewTransition:!1,unsuspend:mi},c0=null,my(t,a,d),h&&(m=d,h=e.containerInfo,(h=(h.nodeType===9?h:h.ownerDocument).__reactViewTransition)!=null&&(m.count++,m.waitingForViewTransition=!0,m=f5.bind(m),h.finished.then(m,m))),m=(a&62914560)===a?u2-ut():(a&4194048)===a?d2-ut():0,(m=u5(d,m))!==null)?(v2=a,e.cancelPendingCommit=m(w4.bind(null,e,t,a,n,r,i,o,s,c,l,u,d,null,f,p)),s4(e,a,o,!l)):w4(e,t,a,n,r,i,o,s,c,l,u,d)}function o4(e){for(var t=e;;){var n=t.tag;if((n===0||n===11||n===15)&&t.flags&16384&&(n=t.updateQueue)!==null&&(n=n.stores)!==null)for(var r=0;r<n.length;r++){var i=n[r],a=i.getSnapshot;i=i.value;try{if(!ls(a(),i))return!1}catch{return!1}}if(n=t.child,t.subtreeFlags&16384&&n!==null)n.return=t,t=n;else{if(t===e)break;for(;t.sibling===null;){if(t.return===null||t.return===e)return!0;t=t.return}t.sibling.return=t.return,t=t.sibling}}return!0}function s4(e,t,n,r){t=sn(e,t),t&=~i2,t&=~r2,e.suspendedLanes|=t,e.pingedLanes&=~t,r&&(e.warmLanes|=t),r=e.expirationTimes;for(var i=t;0<i;){var a=31-St(i),o=1<<a;r[a]=-1,i&=~o}n!==0&&fn(e,n,t)}function c4(){return J&6?!0:(x3(0,!1),!1)}function l4(){if(Y!==null){if(Z===0)var e=Y.return;else e=Y,fu=du=null,Ep(e),Ed=null,ef=0,e=Y;for(;e!==null;)h1(e.alternate,e),e=e.return;Y=null}}function u4(e,t){var n=e.timeoutHandle;return n!==-1&&(e.timeoutHandle=-1,ub(n)),(n=e.cancelPendingCommit)!==null&&(e.cancelPendingCommit=null,n()),v2=0,l4(),Sy=e,Y=n=nl(e.current,null),X=t,Z=0,Cy=null,wy=!1,Ty=on(e,t),Ey=!1,o2=a2=i2=r2=n2=t2=0,c2=s2=null,l2=!1,e2=sn(e,t),yc(),n}function d4(e,t){W=null,I.H=lg,t===gd||t===vd?(t=wd(),Z=3):t===_d?(t=wd(),Z=4):Z=t===e_?8:typeof t==`object`&&t&&typeof t.then==`function`?6:1,Cy=t,Y===null&&(t2=1,xg(e,ul(t,e.current)))}function f4(){var e=Tf.current;return e===null?!0:(X&4194048)===X?Ef===null:(X&62914560)===X||X&536870912?e===Ef:!1}function p4(){var e=I.H;return I.H=lg,e===null?lg:e}function m4(){var e=I.A;return I.A=by,e}function h4(){t2=4,wy||(X&4194048)!==X&&Tf.current!==null||(Ty=!0),!(n2&0x7ffffff)&&!(r2&0x7ffffff)||Sy===null||s4(Sy,X,a2,!1)}function g4(e,t,n){var r=J;J|=2;var i=p4(),a=m4();(Sy!==e||X!==t)&&(p2=null,u4(e,t)),t=!1;var o=t2;e:do try{if(Z!==0&&Y!==null){var s=Y,c=Cy;switch(Z){case 8:l4(),o=6;break e;case 3:case 2:case 9:case 6:Tf.current===null&&(t=!0);var l=Z;if(Z=0,Cy=null,x4(e,s,c,l),n&&Ty){o=0;break e}break;default:l=Z,Z=0,Cy=null,x4(e,s,c,l)}}_4(),o=t2;break}catch(t){d4(e,t)}while(1);return t&&e.shellSuspendCounter++,fu=du=null,J=r,I.H=i,I.A=a,Y===null&&(Sy=null,X=0,yc()),o}function _4(){for(;Y!==null;)y4(Y)}function Q(e,t){var n=J;J|=2;var r=p4(),a=m4();Sy!==e||X!==t?(p2=null,f2=ut()+500,u4(e,t)):Ty=on(e,t);e:do try{if(Z!==0&&Y!==null){t=Y;var o=Cy;t:switch(Z){case 1:Z=0,Cy=null,x4(e,t,o,1);break;case 2:case 9:if(bd(o)){Z=0,Cy=null,b4(t);break}t=function(){Z!==2&&Z!==9||Sy!==e||(Z=7),b3(e)},o.then(t,t);break e;case 3:Z=7;break e;case 4:Z=5;break e;case 7:bd(o)?(Z=0,Cy=null,b4(t)):(Z=0,Cy=null,x4(e,t,o,7));break;case 5:var s=null;switch(Y.tag){case 26:s=Y.memoizedState;case 5:case 27:var c=Y;if(s?a5(s):c.stateNode.complete){Z=0,Cy=null;var l=c.sibling;if(l!==null)Y=l;else{var u=c.return;u===null?Y=null:(Y=u,S4(u))}break t}}Z=0,Cy=null,x4(e,t,o,5);break;case 6:Z=0,Cy=null,x4(e,t,o,6);break;case 8:l4(),t2=6;break e;default:throw Error(i(462))}}v4();break}catch(t){d4(e,t)}while(1);return fu=du=null,I.H=r,I.A=a,J=n,Y===null?(Sy=null,X=0,yc(),t2):0}function v4(){for(;Y!==null&&!ct();)y4(Y)}function y4(e){var t=K(e.alternate,e,e2);e.memoizedProps=e.pendingProps,t===null?S4(e):Y=t}function b4(e){var t=e,n=t.alternate;switch(t.tag){case 15:case 0:t=m_(n,t,t.pendingProps,t.type,void 0,X);break;case 11:t=m_(n,t,t.pendingProps,t.type.render,t.ref,X);break;case 5:Ep(t);var r=t;r===Tl&&(U?(au(r),r.tag===5&&r.stateNode!=null&&(El=r.stateNode)):(au(r),U=!0));default:h1(n,t),t=Y=rl(t,e2),t=K(n,t,e2)}e.memoizedProps=e.pendingProps,t===null?S4(e):Y=t}function x4(e,t,n,r){fu=du=null,Ep(t),Ed=null,ef=0;var i=t.return;try{if(Eg(e,i,t,n,X)){t2=1,xg(e,ul(n,e.current)),Y=null;return}}catch(t){if(i!==null)throw Y=i,t;t2=1,xg(e,ul(n,e.current)),Y=null;return}t.flags&32768?(U||r===1?e=!0:Ty||X&536870912?e=!1:(wy=e=!0,(r===2||r===9||r===3||r===6)&&(r=Tf.current)!==null&&r.tag===13&&(r.flags|=16384)),C4(t,e)):S4(t)}function S4(e){var t=e;do{if(t.flags&32768){C4(t,wy);return}e=t.return;var n=p1(t.alternate,t,e2);if(n!==null){Y=n;return}if((t=t.sibling)!==null){Y=t;return}Y=t=e}while(t!==null);t2===0&&(t2=5)}function C4(e,t){do{var n=m1(e.alternate,e);if(n!==null){n.flags&=32767,Y=n;return}if((n=e.return)!==null&&(n.flags|=32768,n.subtreeFlags=0,n.deletions=null),!t&&(e=e.sibling)!==null){Y=e;return}Y=e=n}while(e!==null);t2=6,Y=null}function w4(e,t,n,r,a,o,s,c,l,u,d,f){e.cancelPendingCommit=null;do a3();while(h2!==0);if(J&6)throw Error(i(327));if(t!==null){if(t===e.current)throw Error(i(177));e===Sy&&(Y=Sy=null,X=0),_2=t,g2=e,v2=n,b2=a,x2=r,T4(e,t,n,s,c,l,f)}}function T4(e,t,n,r,i,a,o){var s=t.lanes|t.childLanes;if(y2=s,s|=vc,dn(e,n,s,r,i,a),C2=null,(n&335544064)===n?(w2=function(e){var t=e.transitionTypes;return e.transitionTypes=null,t}(e),r=10262):(w2=null,r=10256),(t.subtreeFlags&r)!==0||(t.flags&r)!==0?(e.callbackNode=null,e.callbackPriority=0,function(e,t){return ot(e,t)}(mt,function(){return o3(),null})):(e.callbackNode=null,e.callbackPriority=0),s0=!1,r=!!(t.flags&13878),t.subtreeFlags&13878||r){r=I.T,I.T=null,i=L.p,L.p=2,a=J,J|=4;try{cv(e,t,n)}finally{J=a,L.p=i,I.T=r}}h2=1,s0?S2=Tb(o,e.containerInfo,w2,t3,n3,e3,r3,o3,E4,null,null):(t3(),n3(),r3())}function E4(e){h2!==0&&(0,g2.onRecoverableError)(e,{componentStack:null})}function e3(){h2===3&&(h2=0,ny(_2,g2),h2=4)}function t3(){if(h2===1){h2=0;var e=g2,t=_2,n=v2,r=!!(t.flags&13878);if(t.subtreeFlags&13878||r){r=I.T,I.T=null;var i=L.p;L.p=2;var a=J;J|=4;try{av=ov=!1,Tv(t,e,n),n=nb;var o=hs(e.containerInfo),s=n.focusedElem,c=n.selectionRange;if(o!==s&&s&&s.ownerDocument&&ms(s.ownerDocument.documentElement,s)){if(c!==null&&gs(s)){var l=c.start,u=c.end;if(u===void 0&&(u=l),`selectionStart`in s)s.selectionStart=l,s.selectionEnd=Math.min(u,s.value.length);else{var d=s.ownerDocument||document,f=d&&d.defaultView||window;if(f.getSelection){var p=f.getSelection(),m=s.textContent.length,h=Math.min(c.start,m),g=c.end===void 0?h:Math.min(c.end,m);!p.extend&&h>g&&(o=g,g=h,h=o);var _=ps(s,h),v=ps(s,g);if(_&&v&&(p.rangeCount!==1||p.anchorNode!==_.node||p.anchorOffset!==_.offset||p.focusNode!==v.node||p.focusOffset!==v.offset)){var y=d.createRange();y.setStart(_.node,_.offset),p.removeAllRanges(),h>g?(p.addRange(y),p.extend(v.node,v.offset)):(y.setEnd(v.node,v.offset),p.addRange(y))}}}}for(d=[],p=s;p=p.parentNode;)p.nodeType===1&&d.push({element:p,left:p.scrollLeft,top:p.scrollTop});for(typeof s.focus==`function`&&s.focus(),s=0;s<d.length;s++){var b=d[s];b.element.scrollLeft=b.left,b.element.scrollTop=b.top}}T5=!!tb,nb=tb=null}finally{J=a,L.p=i,I.T=r}}e.current=t,h2=2}}function n3(){if(h2===2){h2=0;var e=g2,t=_2,n=!!(t.flags&8772);if(t.subtreeFlags&8772||n){n=I.T,I.T=null;var r=L.p;L.p=2;var i=J;J|=4;try{uv(e,t.alternate,t)}finally{J=i,L.p=r,I.T=n}}h2=3}}function r3(){if(h2===4||h2===3){h2=0;var e=S2;S2=null,lt();var t=g2,n=_2,r=v2,i=x2,a=(r&335544064)===r?10262:10256;if((n.subtreeFlags&a)!==0||(n.flags&a)!==0?h2=5:(h2=0,_2=g2=null,i3(t,t.pendingLanes)),(a=t.pendingLanes)===0&&(m2=null),gn(r),n=n.stateNode,bt&&typeof bt.onCommitFiberRoot==`function`)try{bt.onCommitFiberRoot(yt,n,void 0,(n.current.flags&128)==128)}catch{}if(i!==null){n=I.T,a=L.p,L.p=2,I.T=null;try{for(var o=t.onRecoverableError,s=0;s<i.length;s++){var c=i[s];o(c.value,{componentStack:c.stack})}}finally{I.T=n,L.p=a}}if(i=C2,o=w2,w2=null,i!==null&&(C2=null,o===null&&(o=[]),e!==null))for(c=0;c<i.length;c++)(n=(0,i[c])(o))!==void 0&&e.finished.finally(n);v2&3&&a3(),b3(t),a=t.pendingLanes,r&261930&&a&42?t===E2?T2++:(T2=0,E2=t):(T2=0,E2=null),x3(0,!1)}}function i3(e,t){(e.pooledCacheLanes&=t)===0&&(t=e.pooledCache)!=null&&(e.pooledCache=null,td(t))}function a3(){return S2!==null&&(S2.skipTransition(),S2=null),t3(),n3(),r3(),o3()}function o3(){if(h2!==5)return!1;var e=g2,t=y2;y2=0;var n=gn(v2),r=I.T,a=L.p;try{L.p=32>n?32:n,I.T=null,n=b2,b2=null;var o=g2,s=v2;if(h2=0,_2=g2=null,v2=0,J&6)throw Error(i(331));var c=J;if(J|=4,_y(o.current),ly(o,o.current,s,n),J=c,x3(0,!1),bt&&typeof bt.onPostCommitFiberRoot==`function`)try{bt.onPostCommitFiberRoot(yt,o)}catch{}return!0}finally{L.p=a,I.T=r,i3(e,t)}}function s3(e,t,n){t=ul(n,t),t=Cg(e.stateNode,t,2),(e=ff(e,t,2))!==null&&(un(e,2),b3(e))}function c3(e,t,n){if(e.tag===3)s3(e,e,n);else for(;t!==null;){if(t.tag===3){s3(t,e,n);break}if(t.tag===1){var r=t.stateNode;if(typeof t.type.getDerivedStateFromError==`function`||typeof r.componentDidCatch==`function`&&(m2===null||!m2.has(r))){e=ul(n,e),n=wg(2),(r=ff(t,n,2))!==null&&(Tg(n,r,t,e),un(r,2),b3(r));break}}t=t.return}}function l3(e,t,n){var r=e.pingCache;if(r===null){r=e.pingCache=new xy;var i=new Set;r.set(t,i)}else(i=r.get(t))===void 0&&(i=new Set,r.set(t,i));i.has(n)||(Ey=!0,i.add(n),e=u3.bind(null,e,t,n),t.then(e,e))}function u3(e,t,n){var r=e.pingCache;r!==null&&r.delete(t),e.pingedLanes|=e.suspendedLanes&n,e.warmLanes&=~n,Sy===e&&(X&n)===n&&(t2===4||t2===3&&(X&62914560)===X&&300>ut()-u2?J&2?i2|=n:u4(e,0):i2|=n,o2===X&&(o2=0)),b3(e)}function d3(e,t){t===0&&(t=ln()),(e=Sc(e,t))!==null&&(un(e,t),b3(e))}function f3(e){var t=e.memoizedState,n=0;t!==null&&(n=t.retryLane),d3(e,n)}function p3(e,t){var n=0;switch(e.tag){case 31:case 13:var r=e.stateNode,a=e.memoizedState;a!==null&&(n=a.retryLane);break;case 19:r=e.stateNode;break;case 22:r=e.stateNode._retryCache;break;default:throw Error(i(314))}r!==null&&r.delete(t),d3(e,n)}var m3=null,h3=null,g3=!1,_3=!1,v3=!1,y3=0;function b3(e){e!==h3&&e.next===null&&(h3===null?m3=h3=e:h3=h3.next=e),_3=!0,g3||(g3=!0,pb(function(){J&6?ot(ft,S3):C3()}))}function x3(e,t){if(!v3&&_3){v3=!0;do for(var n=!1,r=m3;r!==null;){if(!t){if(e!==0){var i=r.pendingLanes;if(i===0)var a=0;else{var o=r.suspendedLanes,s=r.pingedLanes;a=(1<<31-St(42|e)+1)-1,a&=i&~(o&~s),a=a&0xc000095?a&0xc000095|1:a?a|2:0}a!==0&&(n=!0,E3(r,a))}else a=X,!((a=an(r,r===Sy?a:0,r.cancelPendingCommit!==null||r.timeoutHandle!==-1))&3)||on(r,a)||(n=!0,E3(r,a))}r=r.next}while(n);v3=!1}}function S3(){C3()}function C3(){_3=g3=!1;var e=0;y3!==0&&function(){var e=window.event;return e&&e.type===`popstate`?e!==cb&&(cb=e,!0):(cb=null,!1)}()&&(e=y3);for(var t=ut(),n=null,r=m3;r!==null;){var i=r.next,a=w3(r,t);a===0?(r.next=null,n===null?m3=i:n.next=i,i===null&&(h3=n)):(n=r,(e!==0||a&3)&&(_3=!0)),r=i}h2!==0&&h2!==5||x3(e,!1),y3!==0&&(y3=0)}function w3(e,t){for(var n=e.suspendedLanes,r=e.pingedLanes,i=e.expirationTimes,a=e.pendingLanes&-62914561;0<a;){var o=31-St(a),s=1<<o,c=i[o];c===-1?((s&n)===0||(s&r)!==0)&&(i[o]=cn(s,t)):c<=t&&(e.expiredLanes|=s),a&=~s}if(t=Sy,n=X,n=an(e,e===t?n:0,e.cancelPendingCommit!==null||e.timeoutHandle!==-1),r=e.callbackNode,n===0||e===t&&(Z===2||Z===9)||e.cancelPendingCommit!==null)return r!==null&&r!==null&&st(r),e.callbackNode=null,e.callbackPriority=0;if(!(n&3)||on(e,n)){if((t=n&-n)===e.callbackPriority)return t;switch(r!==null&&st(r),gn(n)){case 2:case 8:n=pt;break;case 32:n=mt;break;case 268435456:n=gt;break;default:n=mt}return r=T3.bind(null,e),n=ot(n,r),e.callbackPriority=t,e.callbackNode=n,t}return r!==null&&r!==null&&st(r),e.callbackPriority=2,e.callbackNode=null,2}function T3(e,t){if(h2!==0&&h2!==5)return e.callbackNode=null,e.callbackPriority=0,null;var n=e.callbackNode;if(a3()&&e.callbackNode!==n)return null;var r=X;return(r=an(e,e===Sy?r:0,e.cancelPendingCommit!==null||e.timeoutHandle!==-1))===0?null:(i4(e,r,t),w3(e,ut()),e.callbackNode!=null&&e.callbackNode===n?T3.bind(null,e):null)}function E3(e,t){if(a3())return null;i4(e,t,!0)}function e6(){if(y3===0){var e=od;e===0&&(e=en,!((en<<=1)&261888)&&(en=256)),y3=e}return y3}function t6(e){return e==null||typeof e==`symbol`||typeof e==`boolean`?null:typeof e==`function`?e:pi(e)}function n6(e,t,n,r,i){if(t===`submit`&&n&&n.stateNode===i){var a=t6((i[xn]||null).action),o=r.submitter;o&&(t=(t=o[xn]||null)?t6(t.formAction):o.getAttribute(`formAction`))!==null&&(a=t,o=null);var s=new sa(`action`,`action`,null,r,i);e.push({event:s,listeners:[{instance:null,listener:function(){if(r.defaultPrevented){if(y3!==0){var e=new FormData(i,o);Sh(n,{pending:!0,data:e,method:i.method,action:a},null,e)}}else typeof a==`function`&&(s.preventDefault(),e=new FormData(i,o),Sh(n,{pending:!0,data:e,method:i.method,action:a},a,e))},currentTarget:i}]})}}for(var r6=0;r6<lc.length;r6++){var i6=lc[r6];uc(i6.toLowerCase(),`on`+(i6[0].toUpperCase()+i6.slice(1)))}uc(tc,`onAnimationEnd`),uc(nc,`onAnimationIteration`),uc(rc,`onAnimationStart`),uc(`dblclick`,`onDoubleClick`),uc(`focusin`,`onFocus`),uc(`focusout`,`onBlur`),uc(ic,`onTransitionRun`),uc(ac,`onTransitionStart`),uc(oc,`onTransitionCancel`),uc(sc,`onTransitionEnd`),dr(`onMouseEnter`,[`mouseout`,`mouseover`]),dr(`onMouseLeave`,[`mouseout`,`mouseover`]),dr(`onPointerEnter`,[`pointerout`,`pointerover`]),dr(`onPointerLeave`,[`pointerout`,`pointerover`]),ur(`onChange`,`change click focusin focusout input keydown keyup selectionchange`.split(` `)),ur(`onSelect`,`focusout contextmenu dragend focusin keydown keyup mousedown mouseup selectionchange`.split(` `)),ur(`onBeforeInput`,[`compositionend`,`keypress`,`textInput`,`paste`]),ur(`onCompositionEnd`,`compositionend focusout keydown keypress keyup mousedown`.split(` `)),ur(`onCompositionStart`,`compositionstart focusout keydown keypress keyup mousedown`.split(` `)),ur(`onCompositionUpdate`,`compositionupdate focusout keydown keypress keyup mousedown`.split(` `));var a6=`abort canplay canplaythrough durationchange emptied encrypted ended error loadeddata loadedmetadata loadstart pause play playing progress ratechange resize seeked seeking stalled suspend timeupdate volumechange waiting`.split(` `),o6=new Set(`beforetoggle cancel close invalid load scroll scrollend toggle`.split(` `).concat(a6));function s6(e,t){t=!!(t&4);for(var n=0;n<e.length;n++){var r=e[n],i=r.event;r=r.listeners;e:{var a=void 0;if(t)for(var o=r.length-1;0<=o;o--){var s=r[o],c=s.instance,l=s.currentTarget;if(s=s.listener,c!==a&&i.isPropagationStopped())break e;a=s,i.currentTarget=l;try{a(i)}catch(e){hc(e)}i.currentTarget=null,a=c}else for(o=0;o<r.length;o++){if(s=r[o],c=s.instance,l=s.currentTarget,s=s.listener,c!==a&&i.isPropagationStopped())break e;a=s,i.currentTarget=l;try{a(i)}catch(e){hc(e)}i.currentTarget=null,a=c}}}}function $(e,t){var n=t[B];n===void 0&&(n=t[B]=new Set);var r=e+`__bubble`;n.has(r)||(d6(t,e,2,!1),n.add(r))}function c6(e,t,n){var r=0;t&&(r|=4),d6(n,e,r,t)}var l6=`_reactListening`+Math.random().toString(36).slice(2);function u6(e){if(!e[l6]){e[l6]=!0,cr.forEach(function(t){t!==`selectionchange`&&(o6.has(t)||c6(t,!1,e),c6(t,!0,e))});var t=e.nodeType===9?e:e.ownerDocument;t===null||t[l6]||(t[l6]=!0,c6(`selectionchange`,!1,t))}}function d6(e,t,n,r){switch(a7(t)){case 2:var i=E5;break;case 8:i=e7;break;default:i=t7}n=i.bind(null,t,n,e),i=void 0,!Ci||t!==`touchstart`&&t!==`touchmove`&&t!==`wheel`||(i=!0),r?i===void 0?e.addEventListener(t,n,!0):e.addEventListener(t,n,{capture:!0,passive:i}):i===void 0?e.addEventListener(t,n,!1):e.addEventListener(t,n,{passive:i})}function f6(e,t,n,r,i){var o=r;if(!(t&1)&&!(t&2)&&r!==null)e:for(;;){if(r===null)return;var s=r.tag;if(s===3||s===4){var c=r.stateNode.containerInfo;if(c===i)break;if(s===4)for(s=r.return;s!==null;){var l=s.tag;if((l===3||l===4)&&s.stateNode.containerInfo===i)return;s=s.return}for(;c!==null;){if((s=nr(c))===null)return;if((l=s.tag)===5||l===6||l===26||l===27){r=o=s;continue e}c=c.parentNode}}r=r.return}xi(function(){var r=o,i=gi(n),s=[];e:{var c=cc.get(e);if(c!==void 0){var l=sa,u=e;switch(e){case`keypress`:if(na(n)===0)break e;case`keydown`:case`keyup`:l=Ta;break;case`focusin`:u=`focus`,l=ga;break;case`focusout`:u=`blur`,l=ga;break;case`beforeblur`:case`afterblur`:l=ga;break;case`click`:if(n.button===2)break e;case`auxclick`:case`dblclick`:case`mousedown`:case`mousemove`:case`mouseup`:case`mouseout`:case`mouseover`:case`contextmenu`:l=ma;break;case`drag`:case`dragend`:case`dragenter`:case`dragexit`:case`dragleave`:case`dragover`:case`dragstart`:case`drop`:l=ha;break;case`touchcancel`:case`touchend`:case`touchmove`:case`touchstart`:l=to;break;case tc:case nc:case rc:l=_a;break;case sc:l=no;break;case`scroll`:case`scrollend`:l=la;break;case`wheel`:l=ro;break;case`copy`:case`cut`:case`paste`:l=va;break;case`gotpointercapture`:case`lostpointercapture`:case`pointercancel`:case`pointerdown`:case`pointermove`:case`pointerout`:case`pointerover`:case`pointerup`:l=Ea;break;case`submit`:l=eo;break;case`toggle`:case`beforetoggle`:l=io}var d=!!(t&4),f=!d&&(e===`scroll`||e===`scrollend`),p=d?c===null?null:c+`Capture`:c;d=[];for(var m=r,h;m!==null;){var g=m;if(h=g.stateNode,(g=g.tag)!==5&&g!==26&&g!==27||h===null||p===null||(g=H(m,p))!=null&&d.push(p6(m,g,h)),f)break;m=m.return}0<d.length&&(c=new l(c,u,null,n,i),s.push({event:c,listeners:d}))}}if(!(t&7)){e:{if(l=e===`mouseover`||e===`pointerover`,c=e===`mouseout`||e===`pointerout`,l&&n!==hi&&(u=n.relatedTarget||n.fromElement)&&(nr(u)||u[Sn]))break e;(c||l)&&(u=i.window===i?i:(l=i.ownerDocument)?l.defaultView||l.parentWindow:window,c?(l=n.relatedTarget||n.toElement,c=r,(l=l?nr(l):null)!==null&&(f=a(l),d=l.tag,l!==f||d!==5&&d!==27&&d!==6)&&(l=null)):(c=null,l=r),c!==l&&(d=ma,g=`onMouseLeave`,p=`onMouseEnter`,m=`mouse`,(e===`pointerout`||e===`pointerover`)&&(d=Ea,g=`onPointerLeave`,p=`onPointerEnter`,m=`pointer`),f=c==null?u:ir(c),h=l==null?u:ir(l),u=new d(g,m+`leave`,c,n,i),u.target=f,u.relatedTarget=h,g=null,nr(i)===r&&(d=new d(p,m+`enter`,l,n,i),d.target=h,d.relatedTarget=f,g=d),f=g,d=c&&l?C(c,l,h6):null,c!==null&&g6(s,u,c,d,!1),l!==null&&f!==null&&g6(s,f,l,d,!0)))}e:{if(c=r?ir(r):window,(l=c.nodeName&&c.nodeName.toLowerCase())===`select`||l===`input`&&c.type===`file`)var _=To;else if(yo(c)){if(Eo)_=cs;else{_=os;var v=as}}else!(l=c.nodeName)||l.toLowerCase()!==`input`||c.type!==`checkbox`&&c.type!==`radio`?r&&ui(r.elementType)&&(_=To):_=ss;if(_&&=_(e,r)){bo(s,_,n,i);break e}v&&v(e,c,r)}switch(v=r?ir(r):window,e){case`focusin`:(yo(v)||v.contentEditable===`true`)&&(vs=v,ys=r,bs=null);break;case`focusout`:bs=ys=vs=null;break;case`mousedown`:xs=!0;break;case`contextmenu`:case`mouseup`:case`dragend`:xs=!1,Ss(s,n,i);break;case`selectionchange`:if(_s)break;case`keydown`:case`keyup`:Ss(s,n,i)}var y;if(oo)e:{switch(e){case`compositionstart`:var b=`onCompositionStart`;break e;case`compositionend`:b=`onCompositionEnd`;break e;case`compositionupdate`:b=`onCompositionUpdate`;break e}b=void 0}else ho?po(e,n)&&(b=`onCompositionEnd`):e===`keydown`&&n.keyCode===229&&(b=`onCompositionStart`);b&&(lo&&n.locale!==`ko`&&(ho||b!==`onCompositionStart`?b===`onCompositionEnd`&&ho&&(y=ta()):(Ti=i,Ei=`value`in Ti?Ti.value:Ti.textContent,ho=!0)),v=m6(r,b),0<v.length&&(b=new ya(b,e,null,n,i),s.push({event:b,listeners:v}),(y||(y=mo(n))!==null)&&(b.data=y))),(y=co?go(e,n):_o(e,n))&&(b=m6(r,`onBeforeInput`),0<b.length&&(v=new ya(`onBeforeInput`,`beforeinput`,null,n,i),s.push({event:v,listeners:b}),v.data=y)),n6(s,e,r,n,i)}s6(s,t)})}function p6(e,t,n){return{instance:e,listener:t,currentTarget:n}}function m6(e,t){for(var n=t+`Capture`,r=[];e!==null;){var i=e,a=i.stateNode;if((i=i.tag)!==5&&i!==26&&i!==27||a===null||((i=H(e,n))!=null&&r.unshift(p6(e,i,a)),(i=H(e,t))!=null&&r.push(p6(e,i,a))),e.tag===3)return r;e=e.return}return[]}function h6(e){if(e===null)return null;do e=e.return;while(e&&e.tag!==5&&e.tag!==27);return e||null}function g6(e,t,n,r,i){for(var a=t._reactName,o=[];n!==null&&n!==r;){var s=n,c=s.alternate,l=s.stateNode;if(s=s.tag,c!==null&&c===r)break;s!==5&&s!==26&&s!==27||l===null||(c=l,i?(l=H(n,a))!=null&&o.unshift(p6(n,l,c)):i||(l=H(n,a))!=null&&o.push(p6(n,l,c))),n=n.return}o.length!==0&&e.push({event:t,listeners:o})}var _6=/\r\n?/g,v6=/\u0000|\uFFFD/g;function y6(e){return(typeof e==`string`?e:``+e).replace(_6,`
`).replace(v6,``)}function b6(e,t){return t=y6(t),y6(e)===t}function x6(e,t,n,r,a,o){switch(n){case`children`:if(typeof r==`string`)t===`body`||t===`textarea`&&r===``||oi(e,r);else if(typeof r==`number`||typeof r==`bigint`)t!==`body`&&oi(e,``+r);else return;break;case`className`:vr(e,`class`,r);break;case`tabIndex`:vr(e,`tabindex`,r);break;case`dir`:case`role`:case`viewBox`:case`width`:case`height`:vr(e,n,r);break;case`style`:li(e,r,o);return;case`data`:if(t!==`object`){vr(e,`data`,r);break}case`src`:case`href`:if(r===``&&(t!==`a`||n!==`href`)||r==null||typeof r==`function`||typeof r==`symbol`||typeof r==`boolean`){e.removeAttribute(n);break}r=pi(r),e.setAttribute(n,r);break;case`action`:case`formAction`:if(typeof r==`function`){e.setAttribute(n,`javascript:throw new Error('A React form was unexpectedly submitted. If you called form.submit() manually, consider using form.requestSubmit() instead. If you\\'re trying to use event.stopPropagation() in a submit event handler, consider also calling event.preventDefault().')`);break}if(typeof o==`function`&&(n===`formAction`?(t!==`input`&&x6(e,t,`name`,a.name,a,null),x6(e,t,`formEncType`,a.formEncType,a,null),x6(e,t,`formMethod`,a.formMethod,a,null),x6(e,t,`formTarget`,a.formTarget,a,null)):(x6(e,t,`encType`,a.encType,a,null),x6(e,t,`method`,a.method,a,null),x6(e,t,`target`,a.target,a,null))),r==null||typeof r==`symbol`||typeof r==`boolean`){e.removeAttribute(n);break}r=pi(r),e.setAttribute(n,r);break;case`onClick`:r!=null&&(e.onclick=mi);return;case`onScroll`:r!=null&&$(`scroll`,e);return;case`onScrollEnd`:r!=null&&$(`scrollend`,e);return;case`dangerouslySetInnerHTML`:if(r!=null){if(typeof r!=`object`||!(`__html`in r))throw Error(i(61));if((n=r.__html)!=null){if(a.children!=null)throw Error(i(60));o?.__html!==n&&(e.innerHTML=n)}}break;case`multiple`:e.multiple=r&&typeof r!=`function`&&typeof r!=`symbol`;break;case`muted`:e.muted=r&&typeof r!=`function`&&typeof r!=`symbol`;break;case`suppressContentEditableWarning`:case`suppressHydrationWarning`:case`defaultValue`:case`defaultChecked`:case`innerHTML`:case`ref`:case`autoFocus`:break;case`xlinkHref`:if(r==null||typeof r==`function`||typeof r==`boolean`||typeof r==`symbol`){e.removeAttribute(`xlink:href`);break}n=pi(r),e.setAttributeNS(`http://www.w3.org/1999/xlink`,`xlink:href`,n);break;case`contentEditable`:case`spellCheck`:case`draggable`:case`value`:case`autoReverse`:case`externalResourcesRequired`:case`focusable`:case`preserveAlpha`:r!=null&&typeof r!=`function`&&typeof r!=`symbol`?e.setAttribute(n,r):e.removeAttribute(n);break;case`inert`:case`allowFullScreen`:case`async`:case`autoPlay`:case`controls`:case`credentialless`:case`default`:case`defer`:case`disabled`:case`disablePictureInPicture`:case`disableRemotePlayback`:case`formNoValidate`:case`hidden`:case`loop`:case`noModule`:case`noValidate`:case`open`:case`playsInline`:case`readOnly`:case`required`:case`reversed`:case`scoped`:case`seamless`:case`itemScope`:r&&typeof r!=`function`&&typeof r!=`symbol`?e.setAttribute(n,``):e.removeAttribute(n);break;case`capture`:case`download`:!0===r?e.setAttribute(n,``):!1!==r&&r!=null&&typeof r!=`function`&&typeof r!=`symbol`?e.setAttribute(n,r):e.removeAttribute(n);break;case`cols`:case`rows`:case`size`:case`span`:r!=null&&typeof r!=`function`&&typeof r!=`symbol`&&!isNaN(r)&&1<=r?e.setAttribute(n,r):e.removeAttribute(n);break;case`rowSpan`:case`start`:r==null||typeof r==`function`||typeof r==`symbol`||isNaN(r)?e.removeAttribute(n):e.setAttribute(n,r);break;case`popover`:$(`beforetoggle`,e),$(`toggle`,e),_r(e,`popover`,r);break;case`xlinkActuate`:yr(e,`http://www.w3.org/1999/xlink`,`xlink:actuate`,r);break;case`xlinkArcrole`:yr(e,`http://www.w3.org/1999/xlink`,`xlink:arcrole`,r);break;case`xlinkRole`:yr(e,`http://www.w3.org/1999/xlink`,`xlink:role`,r);break;case`xlinkShow`:yr(e,`http://www.w3.org/1999/xlink`,`xlink:show`,r);break;case`xlinkTitle`:yr(e,`http://www.w3.org/1999/xlink`,`xlink:title`,r);break;case`xlinkType`:yr(e,`http://www.w3.org/1999/xlink`,`xlink:type`,r);break;case`xmlBase`:yr(e,`http://www.w3.org/XML/1998/namespace`,`xml:base`,r);break;case`xmlLang`:yr(e,`http://www.w3.org/XML/1998/namespace`,`xml:lang`,r);break;case`xmlSpace`:yr(e,`http://www.w3.org/XML/1998/namespace`,`xml:space`,r);break;case`is`:_r(e,`is`,r);break;case`innerText`:case`textContent`:return;default:if(!(2<n.length)||n[0]!==`o`&&n[0]!==`O`||n[1]!==`n`&&n[1]!==`N`)n=di.get(n)||n,_r(e,n,r);else return}V=!0}function S6(e,t,n,r,a,o){switch(n){case`style`:li(e,r,o);return;case`dangerouslySetInnerHTML`:if(r!=null){if(typeof r!=`object`||!(`__html`in r))throw Error(i(61));if((n=r.__html)!=null){if(a.children!=null)throw Error(i(60));o?.__html!==n&&(e.innerHTML=n)}}break;case`children`:if(typeof r==`string`)oi(e,r);else if(typeof r==`number`||typeof r==`bigint`)oi(e,``+r);else return;break;case`onScroll`:r!=null&&$(`scroll`,e);return;case`onScrollEnd`:r!=null&&$(`scrollend`,e);return;case`onClick`:r!=null&&(e.onclick=mi);return;case`suppressContentEditableWarning`:case`suppressHydrationWarning`:case`innerHTML`:case`ref`:case`innerText`:case`textContent`:return;default:if(!lr.hasOwnProperty(n))e:{if(n[0]===`o`&&n[1]===`n`&&(a=n.endsWith(`Capture`),o=n.slice(2,a?n.length-7:void 0),t=e[xn]||null,typeof(t=t==null?null:t[n])==`function`&&e.removeEventListener(o,t,a),typeof r==`function`)){typeof t!=`function`&&t!==null&&(n in e?e[n]=null:e.hasAttribute(n)&&e.removeAttribute(n)),e.addEventListener(o,r,a);break e}V=!0,n in e?e[n]=r:!0===r?e.setAttribute(n,``):_r(e,n,r)}return}V=!0}function C6(e,t,n){switch(t){case`div`:case`span`:case`svg`:case`path`:case`a`:case`g`:case`p`:case`li`:break;case`img`:$(`error`,e),$(`load`,e);var r=!1,a=!1,o;for(o in n)if(n.hasOwnProperty(o)){var s=n[o];if(s!=null)switch(o){case`src`:r=!0;break;case`srcSet`:a=!0;break;case`children`:case`dangerouslySetInnerHTML`:throw Error(i(137,t));default:x6(e,t,o,s,n,null)}}a&&x6(e,t,`srcSet`,n.srcSet,n,null),r&&x6(e,t,`src`,n.src,n,null);return;case`input`:$(`invalid`,e);var c=o=s=a=null,l=null,u=null;for(r in n)if(n.hasOwnProperty(r)){var d=n[r];if(d!=null)switch(r){case`name`:a=d;break;case`type`:s=d;break;case`checked`:l=d;break;case`defaultChecked`:u=d;break;case`value`:o=d;break;case`defaultValue`:c=d;break;case`children`:case`dangerouslySetInnerHTML`:if(d!=null)throw Error(i(137,t));break;default:x6(e,t,r,d,n,null)}}ti(e,o,c,l,u,s,a,!1);return;case`select`:for(a in $(`invalid`,e),r=s=o=null,n)if(n.hasOwnProperty(a)&&(c=n[a])!=null)switch(a){case`value`:o=c;break;case`defaultValue`:s=c;break;case`multiple`:r=c;default:x6(e,t,a,c,n,null)}t=o,n=s,e.multiple=!!r,t==null?n!=null&&ri(e,!!r,n,!0):ri(e,!!r,t,!1);return;case`textarea`:for(s in $(`invalid`,e),o=a=r=null,n)if(n.hasOwnProperty(s)&&(c=n[s])!=null)switch(s){case`value`:r=c;break;case`defaultValue`:a=c;break;case`children`:o=c;break;case`dangerouslySetInnerHTML`:if(c!=null)throw Error(i(91));break;default:x6(e,t,s,c,n,null)}ai(e,r,a,o);return;case`option`:for(l in n)n.hasOwnProperty(l)&&(r=n[l])!=null&&(l===`selected`?e.selected=r&&typeof r!=`function`&&typeof r!=`symbol`:x6(e,t,l,r,n,null));return;case`dialog`:$(`beforetoggle`,e),$(`toggle`,e),$(`cancel`,e),$(`close`,e);break;case`iframe`:case`object`:$(`load`,e);break;case`video`:case`audio`:for(r=0;r<a6.length;r++)$(a6[r],e);break;case`image`:$(`error`,e),$(`load`,e);break;case`details`:$(`toggle`,e);break;case`embed`:case`source`:case`link`:$(`error`,e),$(`load`,e);case`area`:case`base`:case`br`:case`col`:case`hr`:case`keygen`:case`meta`:case`param`:case`track`:case`wbr`:case`menuitem`:for(u in n)if(n.hasOwnProperty(u)&&(r=n[u])!=null)switch(u){case`children`:case`dangerouslySetInnerHTML`:throw Error(i(137,t));default:x6(e,t,u,r,n,null)}return;default:if(ui(t)){for(d in n)n.hasOwnProperty(d)&&(r=n[d])!==void 0&&S6(e,t,d,r,n,void 0);return}}for(c in n)n.hasOwnProperty(c)&&(r=n[c])!=null&&x6(e,t,c,r,n,null)}var w6={};function T6(e,t,n,r){switch(t){case`div`:case`span`:case`svg`:case`path`:case`a`:case`g`:case`p`:case`li`:break;case`input`:var a=null,o=null,s=null,c=null,l=null,u=null,d=null;for(m in n){var f=n[m];if(n.hasOwnProperty(m)&&f!=null)switch(m){case`checked`:case`value`:break;case`defaultValue`:l=f;default:r.hasOwnProperty(m)||x6(e,t,m,null,r,f)}}for(var p in r){var m=r[p];if(f=n[p],r.hasOwnProperty(p)&&(m!=null||f!=null))switch(p){case`type`:m!==f&&(V=!0),o=m;break;case`name`:m!==f&&(V=!0),a=m;break;case`checked`:m!==f&&(V=!0),u=m;break;case`defaultChecked`:m!==f&&(V=!0),d=m;break;case`value`:m!==f&&(V=!0),s=m;break;case`defaultValue`:m!==f&&(V=!0),c=m;break;case`children`:case`dangerouslySetInnerHTML`:if(m!=null)throw Error(i(137,t));break;default:m!==f&&x6(e,t,p,m,r,f)}}ei(e,s,c,l,u,d,o,a);return;case`select`:for(o in m=s=c=p=null,n)if(l=n[o],n.hasOwnProperty(o)&&l!=null)switch(o){case`value`:break;case`multiple`:m=l;default:r.hasOwnProperty(o)||x6(e,t,o,null,r,l)}for(a in r)if(o=r[a],l=n[a],r.hasOwnProperty(a)&&(o!=null||l!=null))switch(a){case`value`:o!==l&&(V=!0),p=o;break;case`defaultValue`:o!==l&&(V=!0),c=o;break;case`multiple`:o!==l&&(V=!0),s=o;default:o!==l&&x6(e,t,a,o,r,l)}t=c,n=s,r=m,p==null?!!r!=!!n&&(t==null?ri(e,!!n,n?[]:``,!1):ri(e,!!n,t,!0)):ri(e,!!n,p,!1);return;case`textarea`:for(c in m=p=null,n)if(a=n[c],n.hasOwnProperty(c)&&a!=null&&!r.hasOwnProperty(c))switch(c){case`value`:case`children`:break;default:x6(e,t,c,null,r,a)}for(s in r)if(a=r[s],o=n[s],r.hasOwnProperty(s)&&(a!=null||o!=null))switch(s){case`value`:a!==o&&(V=!0),p=a;break;case`defaultValue`:a!==o&&(V=!0),m=a;break;case`children`:break;case`dangerouslySetInnerHTML`:if(a!=null)throw Error(i(91));break;default:a!==o&&x6(e,t,s,a,r,o)}ii(e,p,m);return;case`option`:for(var h in n)p=n[h],n.hasOwnProperty(h)&&p!=null&&!r.hasOwnProperty(h)&&(h===`selected`?e.selected=!1:x6(e,t,h,null,r,p));for(l in r)p=r[l],m=n[l],r.hasOwnProperty(l)&&p!==m&&(p!=null||m!=null)&&(l===`selected`?(p!==m&&(V=!0),e.selected=p&&typeof p!=`function`&&typeof p!=`symbol`):x6(e,t,l,p,r,m));return;case`img`:case`link`:case`area`:case`base`:case`br`:case`col`:case`embed`:case`hr`:case`keygen`:case`meta`:case`param`:case`source`:case`track`:case`wbr`:case`menuitem`:for(var g in n)p=n[g],n.hasOwnProperty(g)&&p!=null&&!r.hasOwnProperty(g)&&x6(e,t,g,null,r,p);for(u in r)if(p=r[u],m=n[u],r.hasOwnProperty(u)&&p!==m&&(p!=null||m!=null))switch(u){case`children`:case`dangerouslySetInnerHTML`:if(p!=null)throw Error(i(137,t));break;default:x6(e,t,u,p,r,m)}return;default:if(ui(t)){for(var _ in n)p=n[_],n.hasOwnProperty(_)&&p!==void 0&&!r.hasOwnProperty(_)&&S6(e,t,_,void 0,r,p);for(d in r)p=r[d],m=n[d],!r.hasOwnProperty(d)||p===m||p===void 0&&m===void 0||S6(e,t,d,p,r,m);return}}for(var v in n)p=n[v],n.hasOwnProperty(v)&&p!=null&&!r.hasOwnProperty(v)&&x6(e,t,v,null,r,p);for(f in r)p=r[f],m=n[f],!r.hasOwnProperty(f)||p===m||p==null&&m==null||x6(e,t,f,p,r,m)}function E6(e){switch(e){case`css`:case`script`:case`font`:case`img`:case`image`:case`input`:case`link`:return!0;default:return!1}}function eb(){if(typeof performance.getEntriesByType==`function`){for(var e=0,t=0,n=performance.getEntriesByType(`resource`),r=0;r<n.length;r++){var i=n[r],a=i.transferSize,o=i.initiatorType,s=i.duration;if(a&&s&&E6(o)){for(o=0,s=i.responseEnd,r+=1;r<n.length;r++){var c=n[r],l=c.startTime;if(l>s)break;var u=c.transferSize,d=c.initiatorType;u&&E6(d)&&(c=c.responseEnd,o+=u*(c<s?1:(s-l)/(c-l)))}if(--r,t+=8*(a+o)/(i.duration/1e3),e++,10<e)break}}if(0<e)return t/e/1e6}return navigator.connection&&typeof(e=navigator.connection.downlink)==`number`?e:5}var tb=null,nb=null;function rb(e){return e.nodeType===9?e:e.ownerDocument}function ib(e){switch(e){case`http://www.w3.org/2000/svg`:return 1;case`http://www.w3.org/1998/Math/MathML`:return 2;default:return 0}}function ab(e,t){if(e===0)switch(t){case`svg`:return 1;case`math`:return 2;default:return 0}return e===1&&t===`foreignObject`?0:e}function ob(e,t,n,r){return n=rb(n).createElement(e),n[bn]=r,n[xn]=t,C6(n,e,t),or(n),n}function sb(e,t){return e===`textarea`||e===`noscript`||typeof t.children==`string`||typeof t.children==`number`||typeof t.children==`bigint`||typeof t.dangerouslySetInnerHTML==`object`&&t.dangerouslySetInnerHTML!==null&&t.dangerouslySetInnerHTML.__html!=null}var cb=null,lb=typeof setTimeout==`function`?setTimeout:void 0,ub=typeof clearTimeout==`function`?clearTimeout:void 0,db=typeof Promise==`function`?Promise:void 0,fb=typeof requestAnimationFrame==`function`?requestAnimationFrame:lb,pb=typeof queueMicrotask==`function`?queueMicrotask:db===void 0?lb:function(e){return db.resolve(null).then(e).catch(mb)};function mb(e){setTimeout(function(){throw e})}function hb(e){return e===`head`}function gb(e,t){var n=t,r=0;do{var i=n.nextSibling;if(e.removeChild(n),i&&i.nodeType===8){if((n=i.data)===`/$`||n===`/&`){if(r===0){e.removeChild(i),w7(t);return}r--}else if(n===`$`||n===`$?`||n===`$~`||n===`$!`||n===`&`)r++;else if(n===`html`)lx(e.ownerDocument.documentElement);else if(n===`head`){n=e.ownerDocument.head,lx(n);for(var a=n.firstChild;a;){var o=a.nextSibling,s=a.nodeName;a[En]||s===`SCRIPT`||s===`STYLE`||s===`LINK`&&a.rel.toLowerCase()===`stylesheet`||n.removeChild(a),a=o}}else n===`body`&&lx(e.ownerDocument.body)}n=i}while(n);w7(t)}function _b(e,t){var n=e;e=0;do{var r=n.nextSibling;if(n.nodeType===1?t?(n._stashedDisplay=n.style.display,n.style.display=`none`):(n.style.display=n._stashedDisplay||``,n.getAttribute(`style`)===``&&n.removeAttribute(`style`)):n.nodeType===3&&(t?(n._stashedText=n.nodeValue,n.nodeValue=``):n.nodeValue=n._stashedText||``),r&&r.nodeType===8){if((n=r.data)===`/$`){if(e===0)break;e--}else n!==`$`&&n!==`$?`&&n!==`$~`&&n!==`$!`||e++}n=r}while(n)}function vb(e,t,n){if(t=CSS.escape(t)===t?t:`r-`+btoa(t).replace(/=/g,``),e.style.viewTransitionName=t,n!=null&&(e.style.viewTransitionClass=n),(n=getComputedStyle(e)).display===`inline`){if((t=e.getClientRects()).length===1)var r=1;else for(var i=r=0;i<t.length;i++){var a=t[i];0<a.width&&0<a.height&&r++}r===1&&(e=e.style,e.display=t.length===1?`inline-block`:`block`,e.marginTop=`-`+n.paddingTop,e.marginBottom=`-`+n.paddingBottom)}}function yb(e,t){e=e.style,t=t.style;var n=t==null?null:t.hasOwnProperty(`viewTransitionName`)?t.viewTransitionName:t.hasOwnProperty(`view-transition-name`)?t[`view-transition-name`]:null;e.viewTransitionName=n==null||typeof n==`boolean`?``:(``+n).trim(),n=t==null?null:t.hasOwnProperty(`viewTransitionClass`)?t.viewTransitionClass:t.hasOwnProperty(`view-transition-class`)?t[`view-transition-class`]:null,e.viewTransitionClass=n==null||typeof n==`boolean`?``:(``+n).trim(),e.display===`inline-block`&&(t==null?e.display=e.margin=``:(n=t.display,e.display=n==null||typeof n==`boolean`?``:n,(n=t.margin)==null?(n=t.hasOwnProperty(`marginTop`)?t.marginTop:t[`margin-top`],e.marginTop=n==null||typeof n==`boolean`?``:n,t=t.hasOwnProperty(`marginBottom`)?t.marginBottom:t[`margin-bottom`],e.marginBottom=t==null||typeof t==`boolean`?``:t):e.margin=n))}function bb(e,t,n){return n=n.ownerDocument.defaultView,{rect:e,abs:t.position===`absolute`||t.position===`fixed`,clip:t.clipPath!==`none`||t.overflow!==`visible`||t.filter!==`none`||t.mask!==`none`||t.mask!==`none`||t.borderRadius!==`0px`,view:0<=e.bottom&&0<=e.right&&e.top<=n.innerHeight&&e.left<=n.innerWidth}}function xb(e){return bb(e.getBoundingClientRect(),getComputedStyle(e),e)}function Sb(e){var t=e.getBoundingClientRect();t=new DOMRect(t.x+2e4,t.y+2e4,t.width,t.height);var n=getComputedStyle(e);return bb(t,n,e)}function Cb(e){return e.documentElement.clientHeight}function wb(e){this.addEventListener(`load`,e),this.addEventListener(`error`,e)}function Tb(e,t,n,r,i,a,o,s,c){var l=t.nodeType===9?t:t.ownerDocument;try{var u=l.startViewTransition({update:function(){var t=l.defaultView,n=t.navigation&&t.navigation.transition,o=l.fonts.status;r();var s=[];if(o===`loaded`&&(Cb(l),l.fonts.status===`loading`&&s.push(l.fonts.ready)),o=s.length,e!==null)for(var c=e.suspenseyImages,u=0,d=0;d<c.length;d++){var f=c[d];if(!f.complete){var p=f.getBoundingClientRect();if(0<p.bottom&&0<p.right&&p.top<t.innerHeight&&p.left<t.innerWidth){if((u+=o5(f))>l5){s.length=o;break}f=new Promise(wb.bind(f)),s.push(f)}}}if(0<s.length)return t=Promise.race([Promise.all(s),new Promise(function(e){return setTimeout(e,500)})]).then(i,i),(n?Promise.allSettled([n.finished,t]):t).then(a,a);if(i(),n)return n.finished.then(a,a);a()},types:n});l.__reactViewTransition=u;var d=[];return u.ready.then(function(){for(var e=l.documentElement.getAnimations({subtree:!0}),t=0;t<e.length;t++){var n=e[t],r=n.effect,i=r.pseudoElement;if(i!=null&&i.startsWith(`::view-transition`)){d.push(n),n=r.getKeyframes();for(var a=i=void 0,s=!0,c=0;c<n.length;c++){var u=n[c],f=u.width;if(i===void 0)i=f;else if(i!==f){s=!1;break}if(f=u.height,a===void 0)a=f;else if(a!==f){s=!1;break}delete u.width,delete u.height,u.transform===`none`&&delete u.transform}s&&i!==void 0&&a!==void 0&&(r.setKeyframes(n),(s=getComputedStyle(r.target,r.pseudoElement)).width!==i||s.height!==a)&&(s=n[0],s.width=i,s.height=a,s=n[n.length-1],s.width=i,s.height=a,r.setKeyframes(n))}}o()},function(e){l.__reactViewTransition===u&&(l.__reactViewTransition=null);try{if(typeof e==`object`&&e)switch(e.name){case`InvalidStateError`:(e.message===`View transition was skipped because document visibility state is hidden.`||e.message===`Skipping view transition because document visibility state has become hidden.`||e.message===`Skipping view transition because viewport size changed.`||e.message===`Transition was aborted because of invalid state`)&&(e=null)}e!==null&&c(e)}finally{r(),i(),o()}}),u.finished.finally(function(){for(var e=0;e<d.length;e++)d[e].cancel();l.__reactViewTransition===u&&(l.__reactViewTransition=null),s()}),u}catch{return r(),i(),o(),null}}function Eb(e,t){this._scope=document.documentElement,this._selector=`::view-transition-`+e+`(`+t+`)`}Eb.prototype.animate=function(e,t){return t=typeof t==`number`?{duration:t}:w({},t),t.pseudoElement=this._selector,this._scope.animate(e,t)},Eb.prototype.getAnimations=function(){for(var e=this._scope,t=this._selector,n=e.getAnimations({subtree:!0}),r=[],i=0;i<n.length;i++){var a=n[i].effect;a!==null&&a.target===e&&a.pseudoElement===t&&r.push(n[i])}return r},Eb.prototype.getComputedStyle=function(){return getComputedStyle(this._scope,this._selector)};function e8(e){return{name:e,group:new Eb(`group`,e),imagePair:new Eb(`image-pair`,e),old:new Eb(`old`,e),new:new Eb(`new`,e)}}function t8(e){this._fragmentFiber=e,this._observers=this._eventListeners=null}t8.prototype.addEventListener=function(e,t,n){var r=null,i=null;if(!(n!=null&&typeof n!=`boolean`&&(r=n.signal||null)!==null&&r.aborted)){this._eventListeners===null&&(this._eventListeners=[]);var a=this._eventListeners;if(o8(a,e,t,n)===-1){var o=this,s=t;n!=null&&typeof n!=`boolean`&&!0===n.once&&(s=function(r){o.removeEventListener(e,t,n),typeof t==`function`?t.call(this,r):t.handleEvent(r)}),r!==null&&(i=o.removeEventListener.bind(o,e,t,n),r.addEventListener(`abort`,i,{once:!0}),i=r.removeEventListener.bind(r,`abort`,i)),r=i8(n),a.push({type:e,listener:t,optionsOrUseCapture:n,attachedListener:s,cleanup:i}),f(this._fragmentFiber.child,!1,n8,e,s,r)}this._eventListeners=a}};function n8(e,t,n,r){return _(e).addEventListener(t,n,r),!1}t8.prototype.removeEventListener=function(e,t,n){var r=this._eventListeners;if(r!==null&&(t=o8(r,e,t,n))!==-1){var i=r[t];n=i.attachedListener;var a=i.cleanup;i=i8(i.optionsOrUseCapture),f(this._fragmentFiber.child,!1,r8,e,n,i),r.splice(t,1),a!==null&&a()}};function r8(e,t,n,r){return _(e).removeEventListener(t,n,r),!1}function i8(e){return e!=null&&typeof e!=`boolean`&&(!0===e.once||e.signal instanceof AbortSignal)?{capture:e.capture,passive:e.passive}:e}function a8(e){return e==null?`c=0`:typeof e==`boolean`?`c=`+(e?`1`:`0`):`c=`+(e.capture?`1`:`0`)}function o8(e,t,n,r){if(e.length===0)return-1;r=a8(r);for(var i=0;i<e.length;i++){var a=e[i];if(a.type===t&&a.listener===n&&a8(a.optionsOrUseCapture)===r)return i}return-1}t8.prototype.dispatchEvent=function(e){var t=p(this._fragmentFiber);if(t===null)return!0;t=_(t);var n=this._eventListeners;if(n!==null&&0<n.length||!e.bubbles){var r=t.nodeType===9?t.createComment(``):document.createTextNode(``);if(n)for(var i=0;i<n.length;i++){var a=n[i];r.addEventListener(a.type,a.attachedListener,i8(a.optionsOrUseCapture))}if(t.appendChild(r),e=r.dispatchEvent(e),n)for(i=0;i<n.length;i++)a=n[i],r.removeEventListener(a.type,a.attachedListener,i8(a.optionsOrUseCapture));return t.removeChild(r),e}return t.dispatchEvent(e)},t8.prototype.focus=function(e){f(this._fragmentFiber.child,!0,s8,e,void 0,void 0)};function s8(e,t){return e.tag!==6&&(e=_(e),ox(e,t))}t8.prototype.focusLast=function(e){var t=[];f(this._fragmentFiber.child,!0,c8,t,void 0,void 0);for(var n=t.length-1;0<=n&&!s8(t[n],e);n--);};function c8(e,t){return t.push(e),!1}t8.prototype.blur=function(){var e=p(this._fragmentFiber);e!==null&&(e=_(e),(e=rb(e).activeElement)!==null&&f(this._fragmentFiber.child,!1,l8,e,void 0,void 0))};function l8(e,t){return e.tag===6?!1:(e=_(e))===t||e.contains(t)?(t.blur(),!0):!1}t8.prototype.observeUsing=function(e){this._observers===null&&(this._observers=new Set),this._observers.add(e),f(this._fragmentFiber.child,!1,u8,e,void 0,void 0)};function u8(e,t){return e.tag===6||(e=_(e),t.observe(e)),!1}t8.prototype.unobserveUsing=function(e){var t=this._observers;if(t!==null&&t.has(e)){t.delete(e),f(this._fragmentFiber.child,!1,d8,e,void 0,void 0);for(var n=t=0;n<f8.length;n++){var r=f8[n];r.fragmentInstance===this&&r.observer===e?e.unobserve(r.instance):f8[t++]=r}f8.length=t}};function d8(e,t){return e.tag===6||(e=_(e),t.unobserve(e)),!1}var f8=[],p8=!1;function m8(e,t,n){f8.push({fragmentInstance:e,observer:t,instance:n}),p8||(p8=!0,function(e){fb(function(){fb(function(t){return e(t)})})}(function(){p8=!1;var e=f8;f8=[];for(var t=0;t<e.length;t++){var n=e[t];n.observer.unobserve(n.instance)}}))}t8.prototype.getClientRects=function(){var e=[];return f(this._fragmentFiber.child,!1,h8,e,void 0,void 0),e};function h8(e,t){if(e.tag===6){e=e.stateNode;var n=e.ownerDocument.createRange();n.selectNodeContents(e),t.push.apply(t,n.getClientRects())}else e=_(e),t.push.apply(t,e.getClientRects());return!1}t8.prototype.getRootNode=function(e){var t=p(this._fragmentFiber);return t===null?this:_(t).getRootNode(e)},t8.prototype.compareDocumentPosition=function(e){var t=p(this._fragmentFiber);if(t===null)return Node.DOCUMENT_POSITION_DISCONNECTED;var n=[];f(this._fragmentFiber.child,!1,c8,n,void 0,void 0);var r=_(t);if(n.length===0){if(n=r,m(this._fragmentFiber)){e:{for(t=this._fragmentFiber.return;t!==null;){if(t.tag===4){t=t.stateNode.containerInfo;break e}if(t.tag===3||t.tag===5||t.tag===27)break;t=t.return}t=null}t!=null&&(n=t)}t=this._fragmentFiber;var i=r=n.compareDocumentPosition(e);return n===e?i=Node.DOCUMENT_POSITION_CONTAINS:r&Node.DOCUMENT_POSITION_CONTAINED_BY&&((n=h(t)[1])===null?i=Node.DOCUMENT_POSITION_PRECEDING:(e=_(n).compareDocumentPosition(e),i=e===0||e&Node.DOCUMENT_POSITION_FOLLOWING?Node.DOCUMENT_POSITION_FOLLOWING:Node.DOCUMENT_POSITION_PRECEDING)),i|=Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC}t=_(n[0]),i=_(n[n.length-1]);var a=m(this._fragmentFiber)?t.parentElement:r;if(a==null)return Node.DOCUMENT_POSITION_DISCONNECTED;r=a.compareDocumentPosition(t)&Node.DOCUMENT_POSITION_CONTAINED_BY,a=a.compareDocumentPosition(i)&Node.DOCUMENT_POSITION_CONTAINED_BY;var o=t.compareDocumentPosition(e),s=i.compareDocumentPosition(e),c=o&Node.DOCUMENT_POSITION_CONTAINED_BY||s&Node.DOCUMENT_POSITION_CONTAINED_BY;return s=r&&a&&o&Node.DOCUMENT_POSITION_FOLLOWING&&s&Node.DOCUMENT_POSITION_PRECEDING,(t=r&&t===e||a&&i===e||c||s?Node.DOCUMENT_POSITION_CONTAINED_BY:!r&&t===e||!a&&i===e?Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC:o)&Node.DOCUMENT_POSITION_DISCONNECTED||t&Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC||g8(t,this._fragmentFiber,n[0],n[n.length-1],e)?t:Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC};function g8(e,t,n,r,i){var a=nr(i);if(e&Node.DOCUMENT_POSITION_CONTAINED_BY){if(n=!!a)e:{for(;a!==null;){if(a.tag===7&&(a===t||a.alternate===t)){n=!0;break e}a=a.return}n=!1}return n}if(e&Node.DOCUMENT_POSITION_CONTAINS){if(a===null)return a=i.ownerDocument,i===a||i===a.documentElement||i===a.body;e:{for(a=t,t=p(t);a!==null;){if(!(a.tag!==5&&a.tag!==3&&a.tag!==27||a!==t&&a.alternate!==t)){a=!0;break e}a=a.return}a=!1}return a}return e&Node.DOCUMENT_POSITION_PRECEDING?((t=!!a)&&!(t=a===n)&&((t=C(n,a,S))===null?t=!1:(f(t,!0,b,a,n),a=v,v=null,t=a!==null)),t):e&Node.DOCUMENT_POSITION_FOLLOWING?((t=!!a)&&!(t=a===r)&&((t=C(r,a,S))===null?t=!1:(f(t,!0,x,a,r),a=v,y=v=null,t=a!==null)),t):!1}function _8(e,t){var n=e.ownerDocument.createRange();n.selectNodeContents(e),e=n.getBoundingClientRect(),window.scrollTo(window.scrollX+e.left,t?window.scrollY+e.top:window.scrollY+e.bottom-window.innerHeight)}t8.prototype.scrollIntoView=function(e){if(typeof e==`object`)throw Error(i(566));var t=[];f(this._fragmentFiber.child,!1,c8,t,void 0,void 0);var n=!1!==e;if(t.length===0){var r=h(this._fragmentFiber);if((r=n?r[1]||r[0]||p(this._fragmentFiber):r[0]||r[1])===null)return;if(r.tag===6){e=_(r),_8(e,n);return}if((r=_(r)).nodeType!==9){if(r.nodeType===11){(n=`host`in r?r.host:null)!==null&&n.scrollIntoView(e);return}r.scrollIntoView(e)}}for(r=n?t.length-1:0;r!==(n?-1:t.length);){var a=t[r];a.tag===6?(a=_(a),_8(a,n)):_(a).scrollIntoView(e),r+=n?-1:1}};function v8(e,t){return e=_(e),y8(e,t),!1}function y8(e,t){e.reactFragments??=new Set,e.reactFragments.add(t)}function b8(e,t){var n=t._eventListeners;if(n!==null)for(var r=0;r<n.length;r++){var i=n[r];e.addEventListener(i.type,i.attachedListener,i8(i.optionsOrUseCapture))}e.nodeType!==3&&((n=t._observers)!==null&&n.forEach(function(n){for(var r=0,i=0;i<f8.length;i++){var a=f8[i];(a.fragmentInstance!==t||a.observer!==n||a.instance!==e)&&(f8[r++]=a)}f8.length=r,n.observe(e)}),y8(e,t))}function x8(e,t){var n=t._eventListeners;if(n!==null)for(var r=0;r<n.length;r++){var i=n[r];e.removeEventListener(i.type,i.attachedListener,i8(i.optionsOrUseCapture))}e.nodeType!==3&&((n=t._observers)!==null&&n.forEach(function(n){typeof n.rootMargin==`string`?m8(t,n,e):n.unobserve(e)}),e.reactFragments!=null&&e.reactFragments.delete(t))}function S8(e){var t=e.firstChild;for(t&&t.nodeType===10&&(t=t.nextSibling);t;){var n=t;switch(t=t.nextSibling,n.nodeName){case`HTML`:case`HEAD`:case`BODY`:S8(n),tr(n);continue;case`SCRIPT`:case`STYLE`:continue;case`LINK`:if(n.rel.toLowerCase()===`stylesheet`)continue}e.removeChild(n)}}function C8(e,t,n,r){for(;e.nodeType===1;){var i=n;if(e.nodeName.toLowerCase()!==t.toLowerCase()){if(!r&&(e.nodeName!==`INPUT`||e.type!==`hidden`))break}else if(!r){if(t===`input`&&e.type===`hidden`){var a=i.name==null?null:``+i.name;if(i.type===`hidden`&&e.getAttribute(`name`)===a)return e}else return e}else if(!e[En])switch(t){case`meta`:if(!e.hasAttribute(`itemprop`))break;return e;case`link`:if((a=e.getAttribute(`rel`))===`stylesheet`&&e.hasAttribute(`data-precedence`)||a!==i.rel||e.getAttribute(`href`)!==(i.href==null||i.href===``?null:i.href)||e.getAttribute(`crossorigin`)!==(i.crossOrigin==null?null:i.crossOrigin)||e.getAttribute(`title`)!==(i.title==null?null:i.title))break;return e;case`style`:if(e.hasAttribute(`data-precedence`))break;return e;case`script`:if(((a=e.getAttribute(`src`))!==(i.src==null?null:i.src)||e.getAttribute(`type`)!==(i.type==null?null:i.type)||e.getAttribute(`crossorigin`)!==(i.crossOrigin==null?null:i.crossOrigin))&&a&&e.hasAttribute(`async`)&&!e.hasAttribute(`itemprop`))break;return e;default:return e}if((e=nx(e.nextSibling))===null)break}return null}function w8(e,t,n){if(t===``)return null;for(;e.nodeType!==3;)if((e.nodeType!==1||e.nodeName!==`INPUT`||e.type!==`hidden`)&&!n||(e=nx(e.nextSibling))===null)return null;return e}function T8(e,t){for(;e.nodeType!==8;)if((e.nodeType!==1||e.nodeName!==`INPUT`||e.type!==`hidden`)&&!t||(e=nx(e.nextSibling))===null)return null;return e}function E8(e){return e.data===`$?`||e.data===`$~`}function ex(e){return e.data===`$!`||e.data===`$?`&&e.ownerDocument.readyState!==`loading`}function tx(e,t){var n=e.ownerDocument;if(e.data===`$~`)e._reactRetry=t;else if(e.data!==`$?`||n.readyState!==`loading`)t();else{var r=function(){t(),n.removeEventListener(`DOMContentLoaded`,r)};n.addEventListener(`DOMContentLoaded`,r),e._reactRetry=r}}function nx(e){for(;e!=null;e=e.nextSibling){var t=e.nodeType;if(t===1||t===3)break;if(t===8){if((t=e.data)===`$`||t===`$!`||t===`$?`||t===`$~`||t===`&`||t===`F!`||t===`F`)break;if(t===`/$`||t===`/&`)return null}}return e}var rx=null;function ix(e){e=e.nextSibling;for(var t=0;e;){if(e.nodeType===8){var n=e.data;if(n===`/$`||n===`/&`){if(t===0)return nx(e.nextSibling);t--}else n!==`$`&&n!==`$!`&&n!==`$?`&&n!==`$~`&&n!==`&`||t++}e=e.nextSibling}return null}function ax(e){e=e.previousSibling;for(var t=0;e;){if(e.nodeType===8){var n=e.data;if(n===`$`||n===`$!`||n===`$?`||n===`$~`||n===`&`){if(t===0)return e;t--}else n!==`/$`&&n!==`/&`||t++}e=e.previousSibling}return null}function ox(e,t){function n(){r=!0}if(e.ownerDocument.activeElement===e)return!0;var r=!1;try{e.ownerDocument.addEventListener(`focus`,n,!0),(e.focus||HTMLElement.prototype.focus).call(e,t)}finally{e.ownerDocument.removeEventListener(`focus`,n,!0)}return r}function sx(e,t,n){switch(t=rb(n),e){case`html`:if(!(e=t.documentElement))throw Error(i(452));return e;case`head`:if(!(e=t.head))throw Error(i(453));return e;case`body`:if(!(e=t.body))throw Error(i(454));return e;default:throw Error(i(451))}}function cx(e,t,n){for(var r in n){var i=n[r];n.hasOwnProperty(r)&&i!=null&&x6(e,t,r,null,w6,i)}n.dangerouslySetInnerHTML!=null&&(e.textContent=``),e.onclick===mi&&(e.onclick=null),tr(e)}function lx(e){for(var t=e.attributes;t.length;)e.removeAttributeNode(t[0]);tr(e)}var ux=new Map,dx=new Set;function fx(e){if(typeof e.getRootNode==`function`){var t=e.getRootNode();if(t.nodeType===9||t.nodeType===11)return t}return e.nodeType===9?e:e.ownerDocument}var px=L.d;L.d={f:function(){var e=px.f(),t=c4();return e||t},r:function(e){var t=rr(e);t!==null&&t.tag===5&&t.type===`form`?wh(t):px.r(e)},D:function(e){px.D(e),hx(`dns-prefetch`,e,null)},C:function(e,t){px.C(e,t),hx(`preconnect`,e,t)},L:function(e,t,n){px.L(e,t,n);var r=mx;if(r&&e&&t){var i=`link[rel="preload"][as="`+Er(t)+`"]`;t===`image`&&n&&n.imageSrcSet?(i+=`[imagesrcset="`+Er(n.imageSrcSet)+`"]`,typeof n.imageSizes==`string`&&(i+=`[imagesizes="`+Er(n.imageSizes)+`"]`)):i+=`[href="`+Er(e)+`"]`;var a=i;switch(t){case`style`:a=_x(e);break;case`script`:a=xx(e)}if(!(ux.has(a)||(e=w({rel:`preload`,href:t===`image`&&n&&n.imageSrcSet?void 0:e,as:t},n),ux.set(a,e),r.querySelector(i)!==null||t===`style`&&r.querySelector(vx(a))||t===`script`&&r.querySelector(Sx(a))))){var o=r.createElement(`link`);C6(o,`link`,e),t===`style`&&(o[er]=!0,o.onload=o.onerror=function(){sr(o)}),or(o),r.head.appendChild(o)}}},m:function(e,t){px.m(e,t);var n=mx;if(n&&e){var r=t&&typeof t.as==`string`?t.as:`script`,i=`link[rel="modulepreload"][as="`+Er(r)+`"][href="`+Er(e)+`"]`,a=i;switch(r){case`audioworklet`:case`paintworklet`:case`serviceworker`:case`sharedworker`:case`worker`:case`script`:a=xx(e)}if(!ux.has(a)&&(e=w({rel:`modulepreload`,href:e},t),ux.set(a,e),n.querySelector(i)===null)){switch(r){case`audioworklet`:case`paintworklet`:case`serviceworker`:case`sharedworker`:case`worker`:case`script`:if(n.querySelector(Sx(a)))return}r=n.createElement(`link`),C6(r,`link`,e),or(r),n.head.appendChild(r)}}},X:function(e,t){px.X(e,t);var n=mx;if(n&&e){var r=ar(n).hoistableScripts,i=xx(e),a=r.get(i);a||((a=n.querySelector(Sx(i)))||(e=w({src:e,async:!0},t),(t=ux.get(i))&&Ex(e,t),a=n.createElement(`script`),or(a),C6(a,`link`,e),n.head.appendChild(a)),a={type:`script`,instance:a,count:1,state:null},r.set(i,a))}},S:function(e,t,n){px.S(e,t,n);var r=mx;if(r&&e){var i=ar(r).hoistableStyles,a=_x(e);t||=`default`;var o=i.get(a);if(!o){var s={loading:0,preload:null};if(o=r.querySelector(vx(a)))s.loading=5;else{e=w({rel:`stylesheet`,href:e,"data-precedence":t},n),(n=ux.get(a))&&Tx(e,n);var c=o=r.createElement(`link`);or(c),C6(c,`link`,e),c._p=new Promise(function(e,t){c.onload=e,c.onerror=t}),c.addEventListener(`load`,function(){s.loading|=1}),c.addEventListener(`error`,function(){s.loading|=2}),s.loading|=4,wx(o,t,r)}o={type:`stylesheet`,instance:o,count:1,state:s},i.set(a,o)}}},M:function(e,t){px.M(e,t);var n=mx;if(n&&e){var r=ar(n).hoistableScripts,i=xx(e),a=r.get(i);a||((a=n.querySelector(Sx(i)))||(e=w({src:e,async:!0,type:`module`},t),(t=ux.get(i))&&Ex(e,t),a=n.createElement(`script`),or(a),C6(a,`link`,e),n.head.appendChild(a)),a={type:`script`,instance:a,count:1,state:null},r.set(i,a))}}};var mx=typeof document>`u`?null:document;function hx(e,t,n){var r=mx;if(r&&typeof t==`string`&&t){var i=Er(t);i=`link[rel="`+e+`"][href="`+i+`"]`,typeof n==`string`&&(i+=`[crossorigin="`+n+`"]`),dx.has(i)||(dx.add(i),e={rel:e,crossOrigin:n,href:t},r.querySelector(i)===null&&(t=r.createElement(`link`),C6(t,`link`,e),or(t),r.head.appendChild(t)))}}function gx(e,t,n,r){var a=(a=ye.current)?fx(a):null;if(!a)throw Error(i(446));switch(e){case`meta`:case`title`:return null;case`style`:return typeof n.precedence==`string`&&typeof n.href==`string`?(n=_x(n.href),t=ar(a).hoistableStyles,(r=t.get(n))||(r={type:`style`,instance:null,count:0,state:null},t.set(n,r)),r):{type:`void`,instance:null,count:0,state:null};case`link`:if(n.rel===`stylesheet`&&typeof n.href==`string`&&typeof n.precedence==`string`){e=_x(n.href);var o=ar(a).hoistableStyles,s=o.get(e);if(s||(a=a.ownerDocument||a,s={type:`stylesheet`,instance:null,count:0,state:{loading:0,preload:null}},o.set(e,s),(o=a.querySelector(vx(e)))?o._p||(s.instance=o,s.state.loading=5):((o=ux.get(e))||(o={rel:`preload`,as:`style`,href:n.href,crossOrigin:n.crossOrigin,integrity:n.integrity,media:n.media,hrefLang:n.hrefLang,referrerPolicy:n.referrerPolicy},ux.set(e,o)),bx(a,e,o,s.state))),t&&r===null)throw Error(i(528,``));return s}if(t&&r!==null)throw Error(i(529,``));return null;case`script`:return t=n.async,typeof(n=n.src)==`string`&&t&&typeof t!=`function`&&typeof t!=`symbol`?(n=xx(n),t=ar(a).hoistableScripts,(r=t.get(n))||(r={type:`script`,instance:null,count:0,state:null},t.set(n,r)),r):{type:`void`,instance:null,count:0,state:null};default:throw Error(i(444,e))}}function _x(e){return`href="`+Er(e)+`"`}function vx(e){return`link[rel="stylesheet"][`+e+`]`}function yx(e){return w({},e,{"data-precedence":e.precedence,precedence:null})}function bx(e,t,n,r){if(t=e.querySelector(`link[rel="preload"][as="style"][`+t+`]`)){if(!0!==t[er]){r.loading=1;return}}else t=e.createElement(`link`),t[er]=!0,t.onload=t.onerror=sr.bind(null,t),C6(t,`link`,n),or(t),e.head.appendChild(t);r.preload=t,t.addEventListener(`load`,function(){return r.loading|=1}),t.addEventListener(`error`,function(){return r.loading|=2})}function xx(e){return`[src="`+Er(e)+`"]`}function Sx(e){return`script[async]`+e}function Cx(e,t,n){if(t.count++,t.instance===null)switch(t.type){case`style`:var r=e.querySelector(`style[data-href~="`+Er(n.href)+`"]`);if(r)return t.instance=r,or(r),r;var a=w({},n,{"data-href":n.href,"data-precedence":n.precedence,href:null,precedence:null});return r=(e.ownerDocument||e).createElement(`style`),or(r),C6(r,`style`,a),wx(r,n.precedence,e),t.instance=r;case`stylesheet`:a=_x(n.href);var o=e.querySelector(vx(a));if(o)return t.state.loading|=4,t.instance=o,or(o),o;r=yx(n),(a=ux.get(a))&&Tx(r,a),o=(e.ownerDocument||e).createElement(`link`),or(o);var s=o;return s._p=new Promise(function(e,t){s.onload=e,s.onerror=t}),C6(o,`link`,r),t.state.loading|=4,wx(o,n.precedence,e),t.instance=o;case`script`:return o=xx(n.src),(a=e.querySelector(Sx(o)))?(t.instance=a,or(a),a):(r=n,(a=ux.get(o))&&(r=w({},n),Ex(r,a)),e=e.ownerDocument||e,a=e.createElement(`script`),or(a),C6(a,`link`,r),e.head.appendChild(a),t.instance=a);case`void`:return null;default:throw Error(i(443,t.type))}else t.type===`stylesheet`&&!(t.state.loading&4)&&(r=t.instance,t.state.loading|=4,wx(r,n.precedence,e));return t.instance}function wx(e,t,n){for(var r=n.querySelectorAll(`link[rel="stylesheet"][data-precedence],style[data-precedence]`),i=r.length?r[r.length-1]:null,a=i,o=0;o<r.length;o++){var s=r[o];if(s.dataset.precedence===t)a=s;else if(a!==i)break}a?a.parentNode.insertBefore(e,a.nextSibling):(t=n.nodeType===9?n.head:n).insertBefore(e,t.firstChild)}function Tx(e,t){e.crossOrigin??=t.crossOrigin,e.referrerPolicy??=t.referrerPolicy,e.title??=t.title}function Ex(e,t){e.crossOrigin??=t.crossOrigin,e.referrerPolicy??=t.referrerPolicy,e.integrity??=t.integrity}var e5=null;function t5(e,t,n){if(e5===null){var r=new Map,i=e5=new Map;i.set(n,r)}else i=e5,(r=i.get(n))||(r=new Map,i.set(n,r));if(r.has(e))return r;for(r.set(e,null),n=n.getElementsByTagName(e),i=0;i<n.length;i++){var a=n[i];if(!(a[En]||a[bn]||e===`link`&&a.getAttribute(`rel`)===`stylesheet`)&&a.namespaceURI!==`http://www.w3.org/2000/svg`){var o=a.getAttribute(t)||``;o=e+o;var s=r.get(o);s?s.push(a):r.set(o,[a])}}return r}function n5(e,t,n){(e=e.ownerDocument||e).head.insertBefore(n,t===`title`?e.querySelector(`head > title`):null)}function r5(e,t,n){if(n===1||t.itemProp!=null)return!1;switch(e){case`meta`:case`title`:return!0;case`style`:if(typeof t.precedence!=`string`||typeof t.href!=`string`||t.href===``)break;return!0;case`link`:if(typeof t.rel!=`string`||typeof t.href!=`string`||t.href===``||t.onLoad||t.onError)break;return t.rel!==`stylesheet`||(e=t.disabled,typeof t.precedence==`string`&&e==null);case`script`:if(t.async&&typeof t.async!=`function`&&typeof t.async!=`symbol`&&!t.onLoad&&!t.onError&&t.src&&typeof t.src==`string`)return!0}return!1}function i5(e,t){return e===`img`&&t.src!=null&&t.src!==``&&t.onLoad==null&&t.loading!==`lazy`}function a5(e){return!(e.type===`stylesheet`&&!(e.state.loading&3))}function o5(e){return(e.width||100)*(e.height||100)*(typeof devicePixelRatio==`number`?devicePixelRatio:1)*.25}function s5(e,t){typeof t.decode==`function`&&(e.imgCount++,t.complete||(e.imgBytes+=o5(t),e.suspenseyImages.push(t)),e=p5.bind(e),t.decode().then(e,e))}function c5(e,t,n,r){if(n.type===`stylesheet`&&(typeof r.media!=`string`||!1!==matchMedia(r.media).matches)&&!(n.state.loading&4)){if(n.instance===null){var i=_x(r.href),a=t.querySelector(vx(i));if(a){typeof(t=a._p)==`object`&&t&&typeof t.then==`function`&&(e.count++,e=f5.bind(e),t.then(e,e)),n.state.loading|=4,n.instance=a,or(a);return}a=t.ownerDocument||t,r=yx(r),(i=ux.get(i))&&Tx(r,i),a=a.createElement(`link`),or(a);var o=a;o._p=new Promise(function(e,t){o.onload=e,o.onerror=t}),C6(a,`link`,r),n.instance=a}e.stylesheets===null&&(e.stylesheets=new Map),e.stylesheets.set(n,t),(t=n.state.preload)&&!(n.state.loading&3)&&(e.count++,n=f5.bind(e),t.addEventListener(`load`,n),t.addEventListener(`error`,n))}}var l5=0;function u5(e,t){return e.stylesheets&&e.count===0&&h5(e,e.stylesheets),0<e.count||0<e.imgCount?function(n){var r=setTimeout(function(){if(e.stylesheets&&h5(e,e.stylesheets),e.unsuspend){var t=e.unsuspend;e.unsuspend=null,t()}},6e4+t);0<e.imgBytes&&l5===0&&(l5=62500*eb());var i=setTimeout(function(){if(e.waitingForImages=!1,e.count===0&&(e.stylesheets&&h5(e,e.stylesheets),e.unsuspend)){var t=e.unsuspend;e.unsuspend=null,t()}},(e.imgBytes>l5?50:800)+t);return e.unsuspend=n,function(){e.unsuspend=null,clearTimeout(r),clearTimeout(i)}}:null}function d5(e){if(e.count===0&&(e.imgCount===0||!e.waitingForImages)){if(e.stylesheets)h5(e,e.stylesheets);else if(e.unsuspend){var t=e.unsuspend;e.unsuspend=null,t()}}}function f5(){this.count--,d5(this)}function p5(){this.imgCount--,d5(this)}var m5=null;function h5(e,t){e.stylesheets=null,e.unsuspend!==null&&(e.count++,m5=new Map,t.forEach(g5,e),m5=null,f5.call(e))}function g5(e,t){if(!(t.state.loading&4)){var n=m5.get(e);if(n)var r=n.get(null);else{n=new Map,m5.set(e,n);for(var i=e.querySelectorAll(`link[data-precedence],style[data-precedence]`),a=0;a<i.length;a++){var o=i[a];(o.nodeName===`LINK`||o.getAttribute(`media`)!==`not all`)&&(n.set(o.dataset.precedence,o),r=o)}r&&n.set(null,r)}i=t.instance,o=i.getAttribute(`data-precedence`),(a=n.get(o)||r)===r&&n.set(null,i),n.set(o,i),this.count++,r=f5.bind(this),i.addEventListener(`load`,r),i.addEventListener(`error`,r),a?a.parentNode.insertBefore(i,a.nextSibling):(e=e.nodeType===9?e.head:e).insertBefore(i,e.firstChild),t.state.loading|=4}}var _5={$$typeof:M,Provider:null,Consumer:null,_currentValue:fe,_currentValue2:fe,_threadCount:0};function v5(e,t,n,r,i,a,o,s,c){this.tag=1,this.containerInfo=e,this.pingCache=this.current=this.pendingChildren=null,this.timeoutHandle=-1,this.callbackNode=this.next=this.pendingContext=this.context=this.cancelPendingCommit=null,this.callbackPriority=0,this.expirationTimes=z(-1),this.entangledLanes=this.shellSuspendCounter=this.errorRecoveryDisabledLanes=this.expiredLanes=this.warmLanes=this.pingedLanes=this.suspendedLanes=this.pendingLanes=0,this.entanglements=z(0),this.hiddenUpdates=z(null),this.identifierPrefix=r,this.onUncaughtError=i,this.onCaughtError=a,this.onRecoverableError=o,this.pooledCache=null,this.pooledCacheLanes=0,this.formState=c,this.transitionTypes=null,this.incompleteTransitions=new Map}function y5(e,t,n,r,i,a,o,s,c,l,u,d){return e=new v5(e,t,n,o,c,l,u,d,s),t=1,!0===a&&(t|=24),a=el(3,null,null,t),e.current=a,a.stateNode=e,t=ed(),t.refCount++,e.pooledCache=t,t.refCount++,a.memoizedState={element:r,isDehydrated:n,cache:t},lf(a),e}function b5(e,t,n,r,i,a){i=function(e){return e?e=Tc:Tc}(i),r.context===null?r.context=i:r.pendingContext=i,r=df(t),r.payload={element:n},(a=a===void 0?null:a)!==null&&(r.callback=a),(n=ff(e,r,t))!==null&&(r4(n,e,t),pf(n,e,t))}function x5(e,t){if((e=e.memoizedState)!==null&&e.dehydrated!==null){var n=e.retryLane;e.retryLane=n!==0&&n<t?n:t}}function S5(e,t){x5(e,t),(e=e.alternate)&&x5(e,t)}function C5(e){if(e.tag===13||e.tag===31){var t=Sc(e,67108864);t!==null&&r4(t,e,67108864),S5(e,67108864)}}function w5(e){if(e.tag===13||e.tag===31){var t=e4();t=hn(t);var n=Sc(e,t);n!==null&&r4(n,e,t),S5(e,t)}}var T5=!0;function E5(e,t,n,r){var i=I.T;I.T=null;var a=L.p;try{L.p=2,t7(e,t,n,r)}finally{L.p=a,I.T=i}}function e7(e,t,n,r){var i=I.T;I.T=null;var a=L.p;try{L.p=8,t7(e,t,n,r)}finally{L.p=a,I.T=i}}function t7(e,t,n,r){if(T5){var i=n7(r);if(i===null)f6(e,t,r,r7,n),m7(e,r);else if(g7(i,e,t,n,r))r.stopPropagation();else if(m7(e,r),t&4&&-1<p7.indexOf(e)){for(;i!==null;){var a=rr(i);if(a!==null)switch(a.tag){case 3:if((a=a.stateNode).current.memoizedState.isDehydrated){var o=rn(a.pendingLanes);if(o!==0){var s=a;for(s.pendingLanes|=2,s.entangledLanes|=2;o;){var c=1<<31-St(o);s.entanglements[1]|=c,o&=~c}b3(a),!(J&6)&&(f2=ut()+500,x3(0,!1))}}break;case 31:case 13:(s=Sc(a,2))!==null&&r4(s,a,2),c4(),S5(a,2)}if((a=n7(r))===null&&f6(e,t,r,r7,n),a===i)break;i=a}i!==null&&r.stopPropagation()}else f6(e,t,r,null,n)}}function n7(e){return e=gi(e),i7(e)}var r7=null;function i7(e){if(r7=null,(e=nr(e))!==null){var t=a(e);if(t===null)e=null;else{var n=t.tag;if(n===13){if((e=o(t))!==null)return e;e=null}else if(n===31){if((e=s(t))!==null)return e;e=null}else if(n===3){if(t.stateNode.current.memoizedState.isDehydrated)return t.tag===3?t.stateNode.containerInfo:null;e=null}else t!==e&&(e=null)}}return r7=e,null}function a7(e){switch(e){case`beforetoggle`:case`cancel`:case`click`:case`close`:case`contextmenu`:case`copy`:case`cut`:case`auxclick`:case`dblclick`:case`dragend`:case`dragstart`:case`drop`:case`focusin`:case`focusout`:case`input`:case`invalid`:case`keydown`:case`keypress`:case`keyup`:case`mousedown`:case`mouseup`:case`paste`:case`pause`:case`play`:case`pointercancel`:case`pointerdown`:case`pointerup`:case`ratechange`:case`reset`:case`seeked`:case`submit`:case`toggle`:case`touchcancel`:case`touchend`:case`touchstart`:case`volumechange`:case`change`:case`selectionchange`:case`textInput`:case`compositionstart`:case`compositionend`:case`compositionupdate`:case`beforeblur`:case`afterblur`:case`beforeinput`:case`blur`:case`fullscreenchange`:case`fullscreenerror`:case`focus`:case`hashchange`:case`popstate`:case`select`:case`selectstart`:return 2;case`drag`:case`dragenter`:case`dragexit`:case`dragleave`:case`dragover`:case`mousemove`:case`mouseout`:case`mouseover`:case`pointermove`:case`pointerout`:case`pointerover`:case`resize`:case`scroll`:case`touchmove`:case`wheel`:case`mouseenter`:case`mouseleave`:case`pointerenter`:case`pointerleave`:return 8;case`message`:switch(dt()){case ft:return 2;case pt:return 8;case mt:case ht:return 32;case gt:return 268435456;default:return 32}default:return 32}}var o7=!1,s7=null,c7=null,l7=null,u7=new Map,d7=new Map,f7=[],p7=`mousedown mouseup touchcancel touchend touchstart auxclick dblclick pointercancel pointerdown pointerup dragend dragstart drop compositionend compositionstart keydown keypress keyup input textInput copy cut paste click change contextmenu reset`.split(` `);function m7(e,t){switch(e){case`focusin`:case`focusout`:s7=null;break;case`dragenter`:case`dragleave`:c7=null;break;case`mouseover`:case`mouseout`:l7=null;break;case`pointerover`:case`pointerout`:u7.delete(t.pointerId);break;case`gotpointercapture`:case`lostpointercapture`:d7.delete(t.pointerId)}}function h7(e,t,n,r,i,a){return e===null||e.nativeEvent!==a?(e={blockedOn:t,domEventName:n,eventSystemFlags:r,nativeEvent:a,targetContainers:[i]},t!==null&&(t=rr(t))!==null&&C5(t),e):(e.eventSystemFlags|=r,t=e.targetContainers,i!==null&&t.indexOf(i)===-1&&t.push(i),e)}function g7(e,t,n,r,i){switch(t){case`focusin`:return s7=h7(s7,e,t,n,r,i),!0;case`dragenter`:return c7=h7(c7,e,t,n,r,i),!0;case`mouseover`:return l7=h7(l7,e,t,n,r,i),!0;case`pointerover`:var a=i.pointerId;return u7.set(a,h7(u7.get(a)||null,e,t,n,r,i)),!0;case`gotpointercapture`:return a=i.pointerId,d7.set(a,h7(d7.get(a)||null,e,t,n,r,i)),!0}return!1}function _7(e){var t=nr(e.target);if(t!==null){var n=a(t);if(n!==null){if((t=n.tag)===13){if((t=o(n))!==null){e.blockedOn=t,vn(e.priority,function(){w5(n)});return}}else if(t===31){if((t=s(n))!==null){e.blockedOn=t,vn(e.priority,function(){w5(n)});return}}else if(t===3&&n.stateNode.current.memoizedState.isDehydrated){e.blockedOn=n.tag===3?n.stateNode.containerInfo:null;return}}}e.blockedOn=null}function v7(e){if(e.blockedOn!==null)return!1;for(var t=e.targetContainers;0<t.length;){var n=n7(e.nativeEvent);if(n===null){n=e.nativeEvent;var r=new n.constructor(n.type,n);hi=r,n.target.dispatchEvent(r),hi=null}else return(t=rr(n))!==null&&C5(t),e.blockedOn=n,!1;t.shift()}return!0}function y7(e,t,n){v7(e)&&n.delete(t)}function b7(){o7=!1,s7!==null&&v7(s7)&&(s7=null),c7!==null&&v7(c7)&&(c7=null),l7!==null&&v7(l7)&&(l7=null),u7.forEach(y7),d7.forEach(y7)}function x7(e,n){e.blockedOn===n&&(e.blockedOn=null,o7||(o7=!0,t.unstable_scheduleCallback(t.unstable_NormalPriority,b7)))}var S7=null;function C7(e){S7!==e&&(S7=e,t.unstable_scheduleCallback(t.unstable_NormalPriority,function(){S7===e&&(S7=null);for(var t=0;t<e.length;t+=3){var n=e[t],r=e[t+1],i=e[t+2];if(typeof r!=`function`){if(i7(r||n)===null)continue;break}var a=rr(n);a!==null&&(e.splice(t,3),t-=3,Sh(a,{pending:!0,data:i,method:n.method,action:r},r,i))}}))}function w7(e){function t(t){return x7(t,e)}s7!==null&&x7(s7,e),c7!==null&&x7(c7,e),l7!==null&&x7(l7,e),u7.forEach(t),d7.forEach(t);for(var n=0;n<f7.length;n++){var r=f7[n];r.blockedOn===e&&(r.blockedOn=null)}for(;0<f7.length&&(n=f7[0]).blockedOn===null;)_7(n),n.blockedOn===null&&f7.shift();if((n=(e.ownerDocument||e).$$reactFormReplay)!=null)for(r=0;r<n.length;r+=3){var i=n[r],a=n[r+1],o=i[xn]||null;if(typeof a==`function`)o||C7(n);else if(o){var s=null;if(a&&a.hasAttribute(`formAction`)){if(i=a,o=a[xn]||null)s=o.formAction;else if(i7(i)!==null)continue}else s=o.action;typeof s==`function`?n[r+1]=s:(n.splice(r,3),r-=3),C7(n)}}}function T7(){function e(e){e.canIntercept&&e.info===`react-transition`&&e.intercept({handler:function(){return new Promise(function(e){return i=e})},focusReset:`manual`,scroll:`manual`})}function t(){i!==null&&(i(),i=null),r||setTimeout(n,20)}function n(){if(!r&&!navigation.transition){var e=navigation.currentEntry;e&&e.url!=null&&navigation.navigate(e.url,{state:e.getState(),info:`react-transition`,history:`replace`})}}if(typeof navigation==`object`){var r=!1,i=null;return navigation.addEventListener(`navigate`,e),navigation.addEventListener(`navigatesuccess`,t),navigation.addEventListener(`navigateerror`,t),setTimeout(n,100),function(){r=!0,navigation.removeEventListener(`navigate`,e),navigation.removeEventListener(`navigatesuccess`,t),navigation.removeEventListener(`navigateerror`,t),i!==null&&(i(),i=null)}}}function E7(e){this._internalRoot=e}e9.prototype.render=E7.prototype.render=function(e){var t=this._internalRoot;if(t===null)throw Error(i(409));b5(t.current,e4(),e,t,null,null)},e9.prototype.unmount=E7.prototype.unmount=function(){var e=this._internalRoot;if(e!==null){this._internalRoot=null;var t=e.containerInfo;b5(e.current,2,null,e,null,null),c4(),t[Sn]=null}};function e9(e){this._internalRoot=e}e9.prototype.unstable_scheduleHydration=function(e){if(e){var t=_n();e={blockedOn:null,target:e,priority:t};for(var n=0;n<f7.length&&t!==0&&t<f7[n].priority;n++);f7.splice(n,0,e),n===0&&_7(e)}};var t9=n.version;if(t9!==`19.3.1`)throw Error(i(527,t9,`19.3.1`));L.findDOMNode=function(e){var t=e._reactInternals;if(t===void 0)throw typeof e.render==`function`?Error(i(188)):(e=Object.keys(e).join(`,`),Error(i(268,e)));return e=l(t),e=e===null?null:d(e),e=e===null?null:e.stateNode};var n9={bundleType:0,version:`19.3.1`,rendererPackageName:`react-dom`,currentDispatcherRef:I,reconcilerVersion:`19.3.1`};if(typeof __REACT_DEVTOOLS_GLOBAL_HOOK__<`u`){var r9=__REACT_DEVTOOLS_GLOBAL_HOOK__;if(!r9.isDisabled&&r9.supportsFiber)try{yt=r9.inject(n9),bt=r9}catch{}}e.createRoot=function(e,t){if(!e||e.nodeType!==1&&e.nodeType!==9&&e.nodeType!==11)throw Error(i(299));var n=!1,r=``,a=vg,o=yg,s=bg;return t!=null&&(!0===t.unstable_strictMode&&(n=!0),t.identifierPrefix!==void 0&&(r=t.identifierPrefix),t.onUncaughtError!==void 0&&(a=t.onUncaughtError),t.onCaughtError!==void 0&&(o=t.onCaughtError),t.onRecoverableError!==void 0&&(s=t.onRecoverableError)),t=y5(e,1,!1,null,null,n,r,null,a,o,s,T7),e[Sn]=t.current,u6(e),new E7(t)}})),tn=o(((e,t)=>{function n(){if(typeof __REACT_DEVTOOLS_GLOBAL_HOOK__<`u`&&typeof __REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE==`function`)try{__REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE(n)}catch(e){console.error(e)}}n(),t.exports=en()}))(),nn=`system-ui, sans-serif`,rn={search:[`Search tables, columns, pages, jobs …`,`テーブル・カラム・ページ・ジョブを検索…`,`搜索表、字段、页面、作业……`],searchHint:[`Filters: type:dashboard, owner:team, tag:pii, region:eu`,`絞り込み: type:dashboard、owner:team、tag:pii、region:eu`,`筛选：type:dashboard、owner:team、tag:pii、region:eu`],noResults:[`No results for “{0}”.`,`「{0}」は見つかりません。`,`没有名为“{0}”的内容。`],copyOf:[`Static site generated {0}`,`{0} 時点の静的コピー`,`{0} 的静态副本`],needsServer:[`Impact analysis, computation steps, runs and reports need a server: headwater scan DIRECTORY`,`影響範囲、計算の手順、実行履歴、レポートにはサーバーが必要です: headwater scan DIRECTORY`,`影响分析、计算步骤、运行记录和报告需要服务器：headwater scan DIRECTORY`],missingFile:[`The file {0} is missing. Reload the page, or copy the whole directory.`,`ファイル {0} がありません。ページを再読み込みするか、フォルダー全体をコピーしてください。`,`缺少文件 {0}。请刷新页面，或复制整个文件夹。`],timesIn:[`Times are in {0}.`,`時刻は {0} です。`,`时间均为 {0}。`],setIn:[`The deadline is set in {0}.`,`期限は {0} で設定されています。`,`截止时间按 {0} 设定。`],declaredLine:[`Dash-dotted: declared manually`,`一点鎖線: 人が宣言したフロー`,`点划线：人工声明的数据流`],keys:[`Keyboard shortcuts`,`キー操作`,`快捷键`],keySearch:[`Search`,`検索`,`搜索`],keyResults:[`Show all search results`,`すべての検索結果`,`全部搜索结果`],keyMove:[`Go to a link, a card or a column, and open it`,`リンク・カード・カラムへ移動して開く`,`移到链接、卡片或字段并打开`],keyTree:[`Move in the tree, or from card to card`,`ツリー内やカード間を移動`,`在树中或卡片之间移动`],keyClear:[`Close, or clear the selection`,`閉じる、または選択を解除`,`关闭或取消选择`],dependents:[`{0} data {store|stores} downstream:`,`下流のデータ {0} 件:`,`下游数据 {0} 项：`],manyDependents:[`At least {0} data {store|stores} downstream:`,`下流のデータ {0} 件以上:`,`下游数据至少 {0} 项：`],nearNames:[`No matches. Did you mean:`,`一致するものはありません。もしかして`,`没有匹配项。您要找的是不是`],indexing:[`The search index is still being built, so results may be incomplete.`,`単語の索引を作成中です。結果が欠けている可能性があります。`,`正在建立词语索引，结果可能不完整。`],recent:[`Recently viewed`,`最近表示した項目`,`最近查看`],moreResults:[`Show all results (Shift+Enter)`,`ほかにもあります。すべて表示（Shift+Enter）`,`还有更多。显示全部（Shift+Enter）`],platformMap:[`Platform overview`,`プラットフォーム`,`平台`],platformHint:[`Hover over a group to see its edges, or click to expand it.`,`グループを指すとフローを表示し、クリックすると開きます。`,`指向分组可查看其数据流，点击可展开。`],by:[`Group by`,`グループ`,`分组`],REGION:[`region`,`リージョン`,`区域`],PLATFORM:[`system`,`システム`,`系统`],NAMESPACE:[`server`,`サーバー`,`服务器`],DATABASE:[`database`,`データベース`,`数据库`],SCHEMA:[`schema`,`スキーマ`,`模式`],regions:[`Regions`,`リージョン`,`区域`],recentChanges:[`Recent changes`,`最近の変更`,`最近变更`],noChanges:[`Nothing has changed yet.`,`変更はまだありません。`,`尚无变更。`],today:[`Today`,`今日`,`今天`],ADDED:[`new`,`新規`,`新增`],MODIFIED:[`changed`,`変更`,`变更`],DELETED:[`deleted`,`削除`,`删除`],up:[`Upstream`,`上流`,`上游`],down:[`Downstream`,`下流`,`下游`],oneMore:[`Show one more hop`,`もう1ホップ`,`再展开一级`],oneLess:[`Show one less hop`,`1ホップ戻す`,`收起一级`],all:[`All`,`すべて`,`全部`],more:[`{0} more`,`あと{0}件`,`另有 {0} 个`],moreGroups:[`{0} more {group|groups}`,`ほか{0}グループ`,`另有 {0} 个分组`],columns:[`Columns`,`カラム`,`字段`],moreColumns:[`{0} more {column|columns}`,`ほか{0}カラム`,`另有 {0} 个字段`],producers:[`Written by`,`書き込むジョブ`,`写入作业`],consumers:[`Read by`,`読み取るジョブ`,`读取作业`],reads:[`Reads`,`読み取り`,`读取`],writes:[`Writes`,`書き込み`,`写入`],owner:[`Owner`,`所有者`,`负责人`],noOwner:[`No owner`,`所有者なし`,`无负责人`],ownerOfJob:[`(owns the job that writes it)`,`（書き込むジョブの所有者）`,`（写入作业的负责人）`],tags:[`Tags`,`タグ`,`标签`],changed:[`Last change seen`,`最後に確認した変更`,`最近发现变更`],lastRun:[`Last run`,`最終実行`,`最近运行`],aliases:[`Also known as`,`別名`,`别名`],partitions:[`Latest partitions`,`最新のパーティション`,`最新分区`],namespace:[`Namespace`,`ネームスペース`,`命名空间`],kind:[`Kind`,`種類`,`类型`],name:[`Name`,`名前`,`名称`],distance:[`Hops`,`ホップ数`,`级数`],sql:[`SQL`,`SQL`,`SQL`],sqlChanged:[`What changed in the SQL`,`SQLの変更点`,`SQL 的变更`],operators:[`Operators`,`演算子`,`算子`],sqlOfColumn:[`SQL for this column`,`このカラムを作るSQL`,`生成该字段的 SQL`],assumes:[`This shortened SQL assumes: {0}`,`この短縮 SQL の前提: {0}`,`此精简 SQL 的前提：{0}`],expression:[`Computed by`,`計算式`,`计算方式`],showLineage:[`Show its lineage`,`この項目のリネージ`,`查看其血缘`],close:[`Close`,`閉じる`,`关闭`],back:[`Back`,`戻る`,`返回`],showPath:[`Show only the path to {0}`,`これと{0}の間の経路だけ`,`仅显示它与 {0} 之间的路径`],wholePicture:[`Full lineage graph`,`全体の図`,`完整视图`],noPath:[`No known lineage connects these two nodes.`,`両者の間にデータの流れはありません。`,`两者之间没有数据流。`],savePng:[`Save as PNG`,`PNGで保存`,`保存为 PNG`],pin:[`Pin`,`ピン留め`,`固定`],unpin:[`Unpin`,`ピン留めを外す`,`取消固定`],pinned:[`Pinned`,`ピン留め中`,`已固定`],pinHint:[`Keep this node in the lineage graph as you explore`,`別の項目に移っても図に残します`,`切换到其他节点时仍保留在图中`],hide:[`Hide`,`非表示`,`隐藏`],hiddenCards:[`{0} hidden. Show`,`{0}件を非表示中。表示する`,`已隐藏 {0} 个。显示`],openGroups:[`{0} {group|groups} expanded. Collapse`,`{0}グループを展開中。閉じる`,`已展开 {0} 个分组。收起`],direct:[`Values only`,`値の流れのみ`,`仅取值依赖`],directHint:[`Follow only values, and ignore filters, joins and sorting`,`フィルター・結合・並べ替えを除き、値の流れだけを表示`,`只看取值来源，不含过滤、关联和排序`],impact:[`Impact`,`影響範囲`,`影响范围`],whatIf:[`What if`,`変更の種類`,`变更类型`],changeData:[`its data changes`,`データが変わる`,`数据变化`],changeDrop:[`it is dropped`,`削除する`,`删除`],changeRename:[`it is renamed`,`名前を変える`,`重命名`],changeRetype:[`its type changes`,`型を変える`,`修改类型`],rows:[`Only in rows with`,`対象の行`,`仅限以下行`],newType:[`New type`,`新しい型`,`新类型`],invalidScope:[`Write conditions as column=value,value or column=from..to, separated by semicolons.`,`条件は column=value,value または column=from..to の形で、; で区切って入力してください。`,`条件请写成 column=value,value 或 column=from..to，并用 ; 分隔。`],nothingAffected:[`No known table, job or test is affected.`,`既知のテーブル・ジョブ・テストへの影響はありません。`,`没有已知的表、作业或测试受到影响。`],because:[`Reason`,`理由`,`原因`],inDoubt:[`In doubt: {0}`,`不確実: {0}`,`存疑：{0}`],excluded:[`Edges that do not read these rows`,`対象の行を読まない流れ`,`不读取这些行的数据流`],backfill:[`Plan a backfill`,`再実行が必要なジョブ`,`需要重跑的作业`],firstDay:[`First changed day`,`変更の開始日`,`变更起始日`],lastDay:[`Last changed day`,`変更の終了日`,`变更结束日`],nothingToRun:[`No jobs need to be rerun.`,`再実行が必要なジョブはありません。`,`没有需要重跑的作业。`],wave:[`Wave`,`順序`,`批次`],runDates:[`Dates`,`実行日`,`运行日期`],once:[`once`,`1 回`,`一次`],allDays:[`all days`,`すべての日`,`所有日期`],dayByDay:[`{0}, day by day`,`{0}（1 日ずつ順に）`,`{0}（逐日）`],unknownWindow:[`Unknown window: {0}`,`参照期間が不明: {0}`,`时间窗口未知：{0}`],sources:[`Where it comes from`,`由来`,`数据来源`],picture:[`Lineage`,`リネージ`,`血缘`],download:[`Download CSV`,`CSVをダウンロード`,`下载 CSV`],copied:[`Copied`,`コピーしました`,`已复制`],copyByHand:[`Copy this text:`,`このテキストをコピーしてください:`,`请复制以下文本：`],copyLink:[`Copy link`,`リンクをコピー`,`复制链接`],copyCommand:[`Copy as command`,`コマンドとしてコピー`,`复制为命令`],copyQuery:[`Copy as GraphQL`,`GraphQLとしてコピー`,`复制为 GraphQL`],saveImage:[`Save as SVG`,`SVGで保存`,`保存为 SVG`],share:[`Share`,`共有`,`分享`],now:[`Now`,`現在`,`现在`],asOf:[`As of`,`時点`,`时间点`],compare:[`Compare with now`,`現在と比較`,`与现在比较`],added:[`New since then`,`その後に追加`,`此后新增`],gone:[`Removed since then`,`その後に削除`,`此后消失`],differs:[`Changed since then`,`その後に変更`,`此后变更`],uncertainDifference:[`Lineage that is missing from either answer may wrongly appear as new or removed.`,`一方の時点で欠けている項目は、追加または削除として表示されます。`,`任一时间点缺失的内容会显示为新增或消失。`],failed:[`Some data could not be loaded: {0} — Try again`,`一部を読み込めませんでした: {0} — 再試行`,`部分内容加载失败：{0} — 重试`],stale:[`This may be out of date: {0} — Try again`,`最新ではない可能性があります: {0} — 再試行`,`内容可能已过期：{0} — 重试`],gap:[`Region {0} is missing: {1}`,`リージョン{0}が欠けています: {1}`,`缺少区域 {0}：{1}`],truncated:[`The result was truncated ({0}).`,`表示しきれない項目があります（{0}）。`,`内容过多，未能全部显示（{0}）。`],summedUp:[`There are too many nodes to draw, so the rest are grouped. Use search to find them.`,`多すぎるため、残りはまとめて表示しています。検索ではすべて見つかります。`,`数量过多，其余已合并显示。可通过搜索找到全部。`],pathGoesOn:[`The lineage continues. Show all`,`経路には続きがあります。すべて表示`,`路径尚未显示完。显示全部`],hopsOf:[`{0} of {1}`,`{0} / {1}`,`{0} / {1}`],copies:[`{0} {copy|copies} collapsed`,`コピー{0}件を省略`,`已折叠 {0} 个副本`],unfold:[`Show these unchanged copies:`,`これらの単純コピーを表示:`,`显示这些原样副本：`],foldedCopies:[`Double lines skip {0} unchanged {copy|copies}. Show`,`二重線は単純コピー{0}件を経由します。表示する`,`双线经过 {0} 个原样副本。显示`],omittedLines:[`{0} {edge|edges} between neighbors hidden. Show`,`隣接する項目どうしの流れ{0}件を省略。表示する`,`已省略相邻节点之间的 {0} 条数据流。显示`],foldAgain:[`Collapse the copies`,`コピーを再び省略する`,`重新折叠副本`],outside:[`Scroll to the cards outside the window`,`画面外のカードへスクロール`,`滚动到窗口外的卡片`],web:[`Web`,`ウェブ`,`Web`],services:[`Services`,`サービス`,`服务`],files:[`Files`,`ファイル`,`文件`],paneWidth:[`Details panel width`,`詳細の幅`,`详情栏宽度`],treeWidth:[`Tree width`,`ツリーの幅`,`目录树宽度`],howComputed:[`How is it computed?`,`どう計算されている？`,`它是如何计算的？`],stepsHint:[`{0} {step|steps}, from this column back to its origins.`,`カラムからソースまでさかのぼる{0}ステップです。`,`从该字段追溯到源头，共 {0} 步。`],stepNumber:[`step {0}`,`ステップ{0}`,`第 {0} 步`],isSource:[`has no known upstream lineage.`,`ソースです。ここへの流れは確認されていません。`,`源头：没有已知的数据流入。`],noInputShown:[`No input was found, but the answer is incomplete.`,`入力は見つかりませんが、結果は不完全です。`,`未找到输入，但结果不完整。`],copiedFrom:[`is copied from`,`のコピー元:`,`复制自`],madeFrom:[`from`,`入力:`,`来自`],coarseFrom:[`Only table-level lineage is known, from`,`テーブル単位でのみ判明。入力:`,`仅知表级依赖，来自`],noExpression:[`is computed by an unknown expression ({0}) from`,`は式が不明です（{0}）。入力:`,`的计算式未知（{0}），来自`],noColumnInput:[`is written by a job, but has no known upstream columns. It may hold a row count, a constant or external data, or the job could not be analyzed.`,`のテーブルはジョブが書き込みますが、他のカラムの値の流入は確認されていません。行数・定数・外部からのデータであるか、ジョブを解析できなかった可能性があります。`,`所在的表由作业写入，但没有已知的其他字段的值流入。它可能是行数、常量或外部数据，也可能是作业未能解析。`],readsNoColumn:[`is computed without the values of any known column.`,`は既知のカラムの値を使わずに計算されます。`,`的计算不使用任何已知字段的值。`],inSubquery:[`is computed in a subquery or UNION branch (see the SQL) from`,`はサブクエリまたはUNIONの一部で計算されます（SQLを参照）。入力:`,`在子查询或 UNION 的分支中计算（见 SQL），来自`],partlyInSubquery:[`Some of its values are computed in a subquery or UNION branch (see the SQL).`,`一部の値はサブクエリまたはUNIONの一部で計算されます（SQLを参照）。`,`另有部分值在子查询或 UNION 的分支中计算（见 SQL）。`],partlyNoExpression:[`Some of its values are computed by an unknown expression.`,`一部の値は式が不明です。`,`另有部分值的计算式未知。`],innerFormulas:[`Within the SQL:`,`SQL内の式:`,`SQL 中的表达式：`],keepsRows:[`The table keeps its existing rows.`,`テーブルの既存の行は引き継がれます。`,`表中已有的行会被保留。`],severalQueries:[`The SQL has several queries. Each block below is from one of them:`,`SQLには複数のクエリがあります。以下の各ブロックはそのうちの1つのものです:`,`SQL 包含多个查询，以下每一组来自其中一个查询：`],allInputs:[`All inputs, including join keys and filter columns`,`すべての入力（結合キーとフィルターを含む）`,`全部输入（含关联键和过滤字段）`],chooseColumn:[`How is a column computed?`,`カラムの計算方法を見る:`,`查看字段的计算方式：`],wayOf:[`Path of {0}`,`{0} の通り道`,`{0} 经过的算子`],wayOfTables:[`Path of the tables that {0} comes from`,`{0} の元になるテーブルの通り道`,`{0} 的来源表经过的算子`],drawnAbove:[`(its inputs are drawn above)`,`（入力は上に表示）`,`（其输入见上方）`],unimportant:[`{0} hidden by Headwater catalog filters`,`カタログのフィルターで{0}件を非表示`,`目录的过滤规则隐藏了 {0} 个`],unimportantShown:[`Apply Headwater catalog filters`,`カタログのフィルターを適用する`,`应用目录的过滤规则`],hiddenBy:[`Hidden in the lineage of other nodes: {0} ({1})`,`ほかのリネージでは非表示: {0}（{1}）`,`在其他血缘中隐藏：{0}（{1}）`],sourceList:[`Sources`,`ソース`,`数据源`],sourcesFailing:[`{0} {source is|sources are} failing`,`{0} 件のソースでエラー`,`{0} 个数据源出错`],sourceItems:[`{0} {job or table|jobs and tables}`,`ジョブとテーブル {0} 件`,`{0} 个作业和表`],sourceSent:[`sent by a client`,`クライアントから送信`,`由客户端发送`],lastSuccess:[`Last success: {0}`,`最終成功: {0}`,`上次成功：{0}`],neverRead:[`Not fully read yet.`,`まだ完全には読み込まれていません。`,`尚未完整读取。`],sourceFailed:[`Failed on {0}: {1}`,`{0} に失敗: {1}`,`{0} 失败：{1}`],problems:[`{0} {problem|problems}`,`問題 {0} 件`,`{0} 个问题`],moreProblems:[`and {0} more`,`ほか {0} 件`,`另有 {0} 个`],task:[`Job`,`ジョブ`,`作业`],file:[`File`,`ファイル`,`文件`],schedule:[`Schedule`,`スケジュール`,`调度`],deadline:[`Deadline`,`期限`,`截止时间`],priority:[`Priority`,`優先度`,`优先级`],version:[`Version`,`バージョン`,`版本`],doubt:[`Not certain: {0}`,`不確実: {0}`,`不确定：{0}`],doubtCauses:[`Not certain: {0} causes`,`不確実です（原因は {0} 件）`,`不确定，共 {0} 个原因`],causeCount:[`{1} ({0} {doubt|doubts})`,`{1}（疑義 {0} 件）`,`{1}（{0} 个疑点）`],acceptedDoubts:[`{0} accepted {doubt|doubts}`,`承認済みの疑義 {0} 件`,`{0} 个已接受的疑点`],allDoubts:[`Review all doubts`,`すべての疑義を確認`,`查看全部疑点`],doubts:[`Doubts`,`疑義`,`疑点`],incomplete:[`Its lineage may be incomplete`,`リネージが不完全な可能性があります`,`血缘可能不完整`],addedWith:[`with at least {0} more`,`ほか {0} 件以上`,`另有至少 {0} 个`],reportedBy:[`Reported by`,`報告元`,`上报来源`],"authority STATE":[`Catalog`,`カタログ`,`元数据目录`],"authority DEFINITION":[`Definition`,`定義`,`定义`],"authority RUN":[`Runs`,`実行`,`运行`],"authority OBSERVATION":[`Log`,`ログ`,`日志`],"authority DECLARATION":[`Declaration`,`宣言`,`声明`],"fact KIND":[`kind`,`種類`,`类型`],"fact COLUMNS":[`columns`,`カラム`,`字段`],"fact DESCRIPTION":[`description`,`説明`,`描述`],"fact OWNERS":[`owners`,`オーナー`,`负责人`],"fact TAGS":[`tags`,`タグ`,`标签`],"fact SQL":[`SQL`,`SQL`,`SQL`],"fact LINEAGE":[`lineage`,`リネージ`,`血缘`],"fact RUNS":[`runs`,`実行`,`运行`],reportedSince:[`since {0}`,`{0} から`,`自 {0}`],reportedUntil:[`no longer current since {0}`,`{0} 以降は履歴`,`自 {0} 起为历史`],splitOff:[`Split off`,`分離する`,`拆分`],otherWriters:[`Other jobs that write its tables`,`同じテーブルへの書き込み`,`也写入这些表`],sameJob:[`Same job`,`同じジョブ`,`同一作业`],anotherJob:[`Different job`,`別のジョブ`,`不同作业`],sameJobAs:[`{0} is {1}`,`{0} は {1} と同じ`,`{0} 即 {1}`],notSameJob:[`{0} is not {1}`,`{0} は {1} と別`,`{0} 不是 {1}`],ownJob:[`{0} is a separate job`,`{0} は独立したジョブ`,`{0} 是独立作业`],declarations:[`Manual declarations`,`手動の宣言`,`人工声明`],correct:[`Correct an edge, owner, description or tag`,`フロー・オーナー・説明・タグを修正`,`修正数据流、负责人、描述或标签`],correctProcess:[`Correct an owner, description or tag`,`オーナー・説明・タグを修正`,`修正负责人、描述或标签`],correctColumn:[`Correct an edge, description or tag`,`フロー・説明・タグを修正`,`修正数据流、描述或标签`],correction:[`Change`,`変更内容`,`更改`],"DECLARE FLOW":[`Add an incoming edge`,`ここへのフローを追加`,`添加流入的数据流`],"REMOVE FLOW":[`Remove an incoming edge`,`ここへのフローを削除`,`移除流入的数据流`],"DECLARE OWNER":[`Declare an owner`,`オーナーを宣言`,`声明负责人`],"REMOVE OWNER":[`Remove an owner`,`オーナーを削除`,`移除负责人`],"DECLARE DESCRIPTION":[`Set the description`,`説明を書く`,`编写描述`],"REMOVE DESCRIPTION":[`Remove the description`,`説明を削除`,`移除描述`],ownerHint:[`Declared owners replace the reported ones.`,`宣言したオーナーは、報告されたオーナーを置き換えます。`,`声明的负责人将取代上报的负责人。`],description:[`Description`,`説明`,`描述`],findSource:[`Find the upstream table`,`元のテーブルを検索`,`搜索来源表`],flowSource:[`From`,`フロー元`,`来源`],column:[`Column`,`カラム`,`字段`],choose:[`Choose …`,`選択…`,`请选择……`],why:[`Reason (optional)`,`理由（任意）`,`原因（可选）`],save:[`Save`,`保存`,`保存`],cancel:[`Cancel`,`キャンセル`,`取消`],withdraw:[`Withdraw`,`取り消す`,`撤回`],declaredFlow:[`Edge from {0}`,`{0} からのフロー`,`来自 {0} 的数据流`],declaredOwner:[`Owner {0}`,`オーナー {0}`,`负责人 {0}`],removedFact:[`Removed: {0}`,`削除済み: {0}`,`已移除：{0}`],noticeUntil:[`until {0}`,`{0}まで`,`截至 {0}`],temporary:[`{0} temporary {table is|tables are} hidden`,`一時テーブル{0}件を省略`,`已折叠 {0} 个临时表`],coarse:[`Dashed: a table-level edge, or possible lineage beyond one`,`破線: テーブル単位でのみ判明、またはその先の候補`,`虚线：仅知表级依赖，或其后可能的血缘`],provisional:[`Dotted: from a run in progress`,`点線: 実行中のジョブによる`,`点线：来自尚未结束的运行`],unresolved:[`Unknown tables in the SQL`,`SQL内の未報告テーブル`,`SQL 中尚未上报的表`],loading:[`Loading …`,`読み込み中…`,`加载中……`],slow:[`Headwater is taking longer than usual.`,`headwaterの応答に時間がかかっています。`,`headwater 响应比平时慢。`],notFound:[`This node was not found, or did not exist at the selected time.`,`この項目は存在しないか、その時点では存在しませんでした。`,`该项不存在，或在该时间点尚不存在。`],noNode:[`Set the attribute “node” to a name or an ID.`,`属性「node」に名前または ID を指定してください。`,`请将属性“node”设为名称或 ID。`],badAttribute:[`The attribute “{0}” cannot be “{1}”. Valid values: {2}.`,`属性「{0}」に「{1}」は指定できません。有効な値: {2}。`,`属性“{0}”不能为“{1}”。有效值：{2}。`],unreachable:[`{0} is not responding, or does not allow requests from {1}.`,`{0} が応答しないか、{1} からのリクエストを許可していません。`,`{0} 无响应，或不允许来自 {1} 的请求。`],retry:[`Try again`,`再試行`,`重试`],offline:[`Headwater is not responding. Is it running?`,`headwaterが応答しません。起動していますか？`,`headwater 无响应，请确认其正在运行。`],needsToken:[`This server requires a token.`,`このサーバーにはトークンが必要です。`,`此服务器需要令牌。`],token:[`Token`,`トークン`,`令牌`],signIn:[`Continue`,`続ける`,`继续`],nothing:[`No lineage yet`,`まだデータの流れがありません`,`尚无数据流`],stepScan:[`Scan a directory of SQL files, a dbt project or job definitions`,`SQL・dbtプロジェクト・ジョブ定義のフォルダーをスキャンする`,`扫描 SQL、dbt 项目或作业定义所在的文件夹`],stepOpenLineage:[`Send OpenLineage events from your jobs`,`ジョブの実行をOpenLineageで報告させる`,`让作业通过 OpenLineage 上报运行情况`],stepLoad:[`Load events from a file`,`イベントのファイルを読み込む`,`加载事件文件`],stepToken:[`If the server needs a token, set HEADWATER_TOKEN, or OPENLINEAGE_API_KEY for jobs.`,`トークンが必要なサーバーでは HEADWATER_TOKEN（ジョブでは OPENLINEAGE_API_KEY）を設定してください。`,`如果服务器需要令牌，请设置 HEADWATER_TOKEN（作业请设置 OPENLINEAGE_API_KEY）。`],copy:[`Copy`,`コピー`,`复制`],noFlows:[`This node has no known lineage.`,`リネージは不明です。`,`暂无已知血缘。`],theme:[`Switch theme`,`表示テーマ`,`明暗主题`],language:[`Language`,`言語`,`语言`],editor:[`GraphQL editor`,`GraphQLエディター`,`GraphQL 编辑器`],zoomIn:[`Zoom in`,`拡大`,`放大`],zoomOut:[`Zoom out`,`縮小`,`缩小`],fit:[`Show all`,`全体を表示`,`显示全部`],details:[`Details`,`詳細`,`详情`],sensitive:[`Sensitive`,`機密`,`敏感`],global:[`Part of a global table`,`グローバルテーブルの一部`,`全局表的一部分`],deleted:[`Deleted`,`削除済み`,`已删除`],dataStores:[`{0} {table or topic|tables and topics}`,`テーブル・トピック{0}件`,`{0} 个表和主题`],dashboards:[`Dashboards`,`ダッシュボード`,`仪表板`],pages:[`Pages`,`ページ`,`页面`],endpoints:[`Endpoints`,`エンドポイント`,`接口`],tracedCount:[`{0} traced`,`追跡済み {0} 件`,`已追踪 {0} 个`],possibleCount:[`{0} possible, beyond table-level edges`,`テーブル単位のフローの先に候補 {0} 件`,`表级依赖之后可能有 {0} 个`],unseenCount:[`{0} where a probe has not seen the values`,`プローブで値が確認されていないもの {0} 件`,`探测未发现这些值的有 {0} 个`],possibleFolded:[`Possible lineage in {0} data {store|stores}, beyond table-level edges. Show`,`テーブル単位のフローの先に候補 {0} 件。表示する`,`表级依赖之后可能还涉及 {0} 项数据。显示`],possibleShown:[`Dashed: possible lineage in {0} data {store|stores}. Hide`,`破線: 候補 {0} 件。非表示にする`,`虚线：可能涉及的 {0} 项数据。隐藏`],openDashboard:[`Open {0}`,`{0}を開く`,`打开{0}`],usage:[`Usage`,`利用状況`,`使用情况`],notLogged:[`Unknown: no query log covers this table.`,`不明です。対象のクエリログがありません。`,`未知：没有覆盖此表的查询日志。`],noLog:[`no log`,`ログなし`,`无日志`],loggedDays:[`A query log covers {0} of the last {1} days.`,`直近{1}日のうち{0}日分のクエリログがあります。`,`最近 {1} 天中有 {0} 天有查询日志。`],queries:[`Queries`,`クエリ数`,`查询次数`],users:[`Users`,`ユーザー数`,`用户数`],lastRead:[`Last read`,`最終参照`,`最近读取`],mostRead:[`Most read`,`よく参照されるカラム`,`最常读取`],unknownColumns:[`For {0} {query|queries}, some of the columns read are unknown.`,`{0}件のクエリは参照カラムの一部が不明です。`,`有 {0} 次查询读取的字段不完全已知。`],causes:[`Problems and their causes`,`問題とその原因`,`问题及原因`],whyLate:[`Why is it late?`,`なぜ遅れている？`,`为什么延迟？`],whyWrong:[`Check upstream for problems`,`上流の問題を調べる`,`检查上游问题`],suspects:[`Possible causes`,`考えられる原因`,`可能的原因`],examined:[`among {0} {node|nodes} upstream`,`上流の{0}件から`,`共检查上游 {0} 个节点`],noSuspect:[`No failure, delay or change was found in {0} {node|nodes} upstream.`,`上流の{0}件に失敗・遅延・変更はありません。`,`上游 {0} 个节点中未发现失败、延迟或变更。`],hopsUp:[`{0} {hop|hops} upstream`,`{0}ホップ上流`,`上游 {0} 级`],consequences:[`{0} {consequence|consequences}`,`影響 {0} 件`,`{0} 个后果`],runs:[`Recent runs`,`最近の実行`,`最近运行`],dueAt:[`Due {0}:`,`期限 {0}:`,`应于 {0} 完成：`],rowCount:[`{0} {row|rows}`,`{0} 行`,`{0} 行`],runLineage:[`Lineage of this run`,`この実行のリネージ`,`此次运行的血缘`],runInputs:[`Inputs`,`入力`,`输入`],runOutputs:[`Outputs`,`出力`,`输出`],runProducers:[`Runs that wrote its inputs`,`入力を書き込んだ実行`,`写入其输入的运行`],runConsumers:[`Runs that read its outputs`,`出力を使用した実行`,`使用其输出的运行`],ACTIVE:[`active`,`稼働中`,`活跃`],DORMANT:[`dormant`,`休止中`,`休眠`],ONE_OFF:[`one-off`,`単発`,`一次性`],ENDED:[`ended`,`終了`,`已结束`],dormantHint:[`This job is dormant: it has missed several of its usual runs.`,`このジョブは休止中です。通常の実行が数回行われていません。`,`此作业已休眠：它已错过多次例行运行。`],oneOffHint:[`This job is a one-off: it has run on only one occasion.`,`このジョブは単発で、一度しか実行されていません。`,`此作业是一次性的：它只运行过一次。`],endedHint:[`This job has ended.`,`このジョブは終了しました。`,`此作业已结束。`],successor:[`Replaced by:`,`後継ジョブ:`,`后继作业：`],variants:[`Variants`,`バリアント`,`变体`],every:[`every {0}`,`{0} ごと`,`每 {0}`],everyDays:[`every {0} days`,`{0} 日ごと`,`每 {0} 天`],firstRunAt:[`first run {0}`,`初回実行 {0}`,`首次运行 {0}`],lastRunAt:[`last run {0}`,`最終実行 {0}`,`最近运行 {0}`],environment:[`Environment`,`環境`,`环境`],fadedLine:[`Faded: dormant or one-off`,`薄い表示: 休止中または単発`,`淡色：休眠或一次性`],fadedCard:[`In this lineage graph, only inactive edges lead to this node ({0}).`,`この図では、実行されなくなったフローだけがここにつながります（{0}）。`,`在此图中，只有不再运行的数据流通向这里（{0}）。`],inactiveFolded:[`{0} data {store|stores} behind dormant or one-off edges. Show`,`休止中・単発のフローの先にデータ {0} 件。表示する`,`休眠或一次性数据流之后有 {0} 项数据。显示`],inactiveShown:[`{0} data {store|stores} behind dormant or one-off edges. Hide`,`休止中・単発のフローの先にデータ {0} 件。折りたたむ`,`休眠或一次性数据流之后有 {0} 项数据。折叠`],foreignShown:[`{0} data {store|stores} in other environments. Hide`,`他の環境のデータ {0} 件。除外する`,`其他环境的数据 {0} 项。排除`],foreignHidden:[`{0} data {store|stores} in other environments hidden. Show`,`他の環境のデータ {0} 件を除外中。表示する`,`已排除其他环境的数据 {0} 项。显示`],skippedTask:[`Skipped: {0} {1}`,`スキップ: {0} {1}`,`已跳过：{0} {1}`],runNone:[`None known`,`確認できません`,`未发现`],runReplaced:[`overwritten {0}`,`{0} に再書き込み`,`已于 {0} 重写`],runByPartition:[`same partition`,`同じパーティション`,`同一分区`],runByTime:[`inferred from timestamps`,`時刻から推定`,`根据时间推断`],runByOverlap:[`the writing run had not finished`,`書き込み側は未完了`,`写入方当时尚未完成`],runByJob:[`from the job’s lineage`,`ジョブのリネージから推定`,`根据作业血缘推断`],testsPassed:[`{1} of {0} {test|tests} passed when they last ran.`,`前回はテスト{0}件中{1}件が成功しました。`,`最近一次 {0} 个测试中 {1} 个通过。`],deadlines:[`Deadlines`,`期限`,`截止时间`],noDeadlines:[`No deadlines are set. To add one, select a table or job and open “Deadlines” under “Actions”.`,`期限はまだありません。テーブルかタスクを選び、図の横の「期限」を開いてください。`,`尚无截止时间。请选择表或任务，然后打开图旁的“截止时间”。`],notNeeded:[`No deadline depends on this node.`,`これを必要とする期限はありません。`,`没有依赖它的截止时间。`],markCore:[`Set deadline`,`期限を設定`,`设置截止时间`],timeZone:[`Time zone`,`タイムゾーン`,`时区`],criticalPath:[`Critical path`,`クリティカルパス`,`关键路径`],timeSpan:[`{0}–{1}`,`{0}〜{1}`,`{0}–{1}`],runAgain:[`rerun {0}–{1}`,`再実行 {0}〜{1}`,`重跑 {0}–{1}`],latestBy:[`needed by {0}`,`{0} までに必要`,`最晚 {0}`],timelineHint:[`The timeline shows the critical path. Dashed bars are predictions, and diamonds mark when each job must finish. The red line is the deadline, and the dotted line is the current time.`,`クリティカルパス。破線のバーは予測、ひし形は最遅完了時刻、赤線は期限、点線は現在です。`,`关键路径。虚线条为预测，菱形为最晚完成时间，红线为截止时间，点线为当前时间。`],silentTasks:[`{0} {job reports|jobs report} no runs, such as {1}. The prediction assumes that such jobs take no time.`,`{1} など{0}件のジョブは実行を報告しないため、所要時間は0とみなします。`,`{1} 等 {0} 个作业未上报运行，按不耗时计算。`],asked:[`Must finish by`,`求められる完了時刻`,`要求完成时间`],signature:[`Signature`,`承諾`,`签署`],signFor:[`Sign for {0}`,`{0} として承諾`,`代表 {0} 签署`],signedBy:[`Signed by {0}`,`{0} が承諾`,`{0} 已签署`],signedLess:[`The requirement is now stricter than what {0} signed.`,`{0} が承諾した内容より厳しくなっています。`,`当前要求超出了 {0} 签署的内容。`],watch:[`Watch`,`ウォッチ`,`关注`],unwatch:[`Stop`,`解除`,`取消`],watched:[`{0} is notified about this node.`,`{0} に通知します。`,`通知 {0}。`],watchedUpstream:[`{0} is notified about this node and everything upstream.`,`上流も含めて {0} に通知します。`,`连同上游一起通知 {0}。`],alsoUpstream:[`and everything upstream`,`上流も含む`,`包括所有上游`],receiver:[`Receiver`,`通知先`,`接收方`],noReceivers:[`No notification receivers are configured. Add one to the server settings, and restart the server:`,`メッセージの宛先が設定されていません。サーバーの設定に追加して再起動してください：`,`尚未配置消息接收方。请在服务器设置中添加并重启：`],tryWatching:[`See what would have been sent in the last week:`,`過去 1 週間に送られたはずの内容を確認：`,`查看过去一周本会发送的消息：`],starterHint:[`Rules can add the tag {0} to columns whose names suggest personal data. The tag then propagates downstream.`,`個人データらしい名前のカラムに、ルールでタグ {0} を付けられます。タグは値の流れをたどります。`,`规则可为名称像个人数据的字段加上标签 {0}，标签随后会跟随数据流动。`],starterPreview:[`Preview the rules`,`対象を確認する`,`预览将被标记的字段`],starterMatches:[`The rules would tag {0} {column|columns}.`,`{0} 件のカラムが対象です。`,`将标记 {0} 个字段。`],starterApply:[`Apply these rules`,`このルールを設定`,`启用这些规则`],tag:[`Tag`,`タグ`,`标签`],"DECLARE TAG":[`Add a tag`,`タグを追加`,`添加标签`],"REMOVE TAG":[`Add a tag exception`,`タグの例外にする`,`设为标签的例外`],tagHint:[`Enter name or name=value. The tag propagates downstream.`,`name または name=value の形で入力します。タグはデータとともに下流へ伝わります。`,`格式为 name 或 name=value。标签会随数据传播到下游。`],exceptionHint:[`The tag will no longer apply to this node or propagate from it.`,`タグはここでは適用されなくなり、下流にも伝わりません。`,`该标签在此不再适用，也不再向下游传播。`],declaredTag:[`Tag {0}`,`タグ {0}`,`标签 {0}`],tagException:[`Exception for tag {0}`,`タグ {0} の例外`,`标签 {0} 的例外`],tagPath:[`The path of {0}`,`{0} の経路`,`{0} 的路径`],possible:[`possible`,`可能性あり`,`可能`],onlyLoads:[`only loads`,`読み込みのみ`,`仅加载`],alsoLoads:[`in some of its columns, and it loads more`,`一部のカラムに含まれ、ほかの値も読み込みます`,`部分字段含有此类数据，另有一些被加载`],loadsSensitive:[`Only loads sensitive data`,`機密データの読み込みのみ`,`仅加载敏感数据`],unseenFolded:[`{0} hidden where a probe has not seen the values. Show`,`プローブで値が確認されていない {0} 件を非表示中。表示する`,`已隐藏 {0} 处探测未见到值的位置。显示`],unseenShown:[`Hide where a probe has not seen the values`,`プローブで値が確認されていない箇所を非表示にする`,`隐藏探测未见到值的位置`],unseenLine:[`Faint dashes: only loaded, as far as a probe could see`,`薄い破線: プローブで確認できた範囲では読み込みのみ`,`淡色虚线：就探测所见，仅被加载`],unseenHint:[`“Not seen” proves nothing: requests that the tests do not make may pass the values on.`,`「未検出」は証明ではありません。テストにないリクエストでは値が渡される可能性があります。`,`“未见到”并不能证明什么：测试未发出的请求仍可能传递这些值。`],probeResults:[`Probe results`,`プローブの結果`,`探测结果`],"probe SEEN":[`seen by a probe`,`プローブで検出`,`探测已见到`],"probe NOT_SEEN":[`only loaded: not seen by a probe`,`読み込みのみ: プローブで未検出`,`仅加载：探测未见到`],"probe UNDECIDED":[`only loaded: undecided`,`読み込みのみ: 判定不能`,`仅加载：无法判定`],possiblySensitive:[`Possibly sensitive`,`機密の可能性あり`,`可能敏感`],flagFlow:[`Flag wrong or missing lineage`,`フローの誤り・欠落を報告`,`反馈错误或缺失的数据流`],flagKind:[`Problem`,`問題`,`问题`],"flag WRONG":[`An incoming edge is wrong`,`ここへのフローが誤っている`,`流入的数据流有误`],"flag MISSING":[`An incoming edge is missing`,`ここへのフローが欠けている`,`缺少流入的数据流`],"flagged WRONG":[`The edge from {0} is wrong`,`{0} からのフローが誤っている`,`来自 {0} 的数据流有误`],"flagged MISSING":[`An edge from {0} is missing`,`{0} からのフローが欠けている`,`缺少来自 {0} 的数据流`],flowSourceIfKnown:[`From (if known)`,`フロー元（わかる場合）`,`来源（如已知）`],sendFlag:[`Send`,`送信`,`提交`],flagSent:[`Flagged. The lineage will change if an editor accepts your flag.`,`報告しました。編集者が承認するとリネージに反映されます。`,`已提交。编辑者接受后血缘才会改变。`],openFlags:[`Flagged by readers`,`閲覧者からの報告`,`读者的反馈`],accept:[`Accept`,`承認`,`接受`],reject:[`Reject`,`却下`,`驳回`],"accept WRONG":[`Removes the edge`,`フローを削除します`,`将移除该数据流`],"accept MISSING":[`Adds the edge`,`フローを追加します`,`将添加该数据流`],acceptOnly:[`Closes the flag. The flag names no upstream node, so you need to add the edge yourself.`,`報告を閉じます。フロー元の指定がないため、フローは手動で追加してください。`,`将关闭该反馈。其中未指明来源，请自行添加数据流。`],restricted:[`Restricted`,`閲覧制限`,`受限`],restrictedHint:[`Access to this node is restricted by a tag. You can see only its position in the lineage graph.`,`閲覧権限のないタグが付いているため、リネージ上の位置だけを表示しています。`,`它带有您无权查看的标签，因此仅显示其在血缘中的位置。`],withheld:[`Hidden because it may reveal restricted data`,`閲覧制限のあるデータに関わるため非表示`,`可能涉及受限数据，不予显示`],forbidden:[`You do not have permission to do this.`,`この操作の権限がありません。`,`您没有执行此操作的权限。`],otherToken:[`Use another token`,`別のトークンを使う`,`使用其他令牌`],operations:[`Operations`,`運用`,`运维`],readsTab:[`Reads`,`読み取り`,`读取记录`],"report owners":[`Owners`,`所有者`,`负责人`],"question owners":[`Which tables have no owner?`,`所有者のいないテーブルは？`,`哪些表没有负责人？`],reports:[`Reports`,`レポート`,`报告`],"report security":[`Security`,`セキュリティ`,`安全`],"report drift":[`Drift`,`ドリフト`,`漂移`],"report connections":[`Connections`,`接続`,`连接`],"report quality":[`Quality`,`品質`,`质量`],"report heat":[`Heat`,`重要度`,`热度`],"report cost":[`Cost`,`コスト`,`成本`],"report unused":[`Unused`,`未使用`,`未使用`],"report layers":[`Layers`,`レイヤー`,`分层`],"question security":[`Where does sensitive data end up?`,`機密データはどこへ流れる？`,`敏感数据流向了哪里？`],"question drift":[`Do the repository, the database and the runs agree?`,`リポジトリ・データベース・実行は一致している？`,`代码库、数据库与运行是否一致？`],"question connections":[`Where does lineage break between sources?`,`つながっていないソースは？`,`哪些来源没有对上？`],"question quality":[`Can I trust this lineage?`,`このリネージは信頼できる？`,`血缘可信吗？`],"question heat":[`Which tables and jobs matter most?`,`最も依存されているのは？`,`什么被依赖得最多？`],"question cost":[`What does each table and job cost?`,`テーブルやジョブのコストは？`,`各表和作业的成本是多少？`],"question unused":[`What is no longer used?`,`止められるものは？`,`哪些可以下线？`],"question layers":[`Which edges break the warehouse’s layer rules?`,`レイヤー構成に反する箇所は？`,`哪里违反了数仓分层？`],noReport:[`This server has no such report.`,`このサーバーにそのレポートはありません。`,`此服务器没有该报告。`],computing:[`Still computing. The report appears here when it is ready.`,`計算中です。完了するとここに表示されます。`,`仍在计算，完成后将显示在此处。`],computingNewer:[`a newer result is being computed`,`新しい結果を計算中`,`正在计算新结果`],reportAge:[`as of {0} ({1} old)`,`{0} 時点（{1} 前）`,`截至 {0}（{1} 前）`],findings:[`{0} {finding|findings}`,`指摘 {0} 件`,`{0} 个问题`],omittedRows:[`{0} more {row is|rows are} not listed.`,`ほか {0} 行は表示されていません。`,`另有 {0} 行未列出。`],incompleteReport:[`This report is incomplete, so rows may be missing.`,`このレポートは不完全です。行がなくても問題がないとは限りません。`,`此报告不完整：未列出不代表没有问题。`],onlyOwner:[`Show only this owner’s rows`,`この所有者の行だけを表示`,`仅显示该负责人的行`],allResults:[`Show as a list (Shift+Enter)`,`一覧で表示（Shift+Enter）`,`以列表显示（Shift+Enter）`],searchResults:[`Search results`,`検索結果`,`搜索结果`],words:[`Search terms`,`キーワード`,`关键词`],matches:[`{0} {match|matches}`,`{0} 件`,`{0} 个结果`],atLeastMatches:[`At least {0} {match|matches}`,`{0} 件以上`,`至少 {0} 个结果`],onlyProblems:[`Only with problems`,`問題のあるもののみ`,`仅显示有问题的`],checkedFirst:[`Only the first {0} matches were checked for problems.`,`問題を確認したのは最初の {0} 件だけです。`,`仅检查了前 {0} 个结果是否有问题。`],narrowDown:[`There are too many results to list. Use search to narrow them down.`,`一覧に表示しきれません。検索で絞り込んでください。`,`数量超出列表上限，请用搜索缩小范围。`],showMore:[`Show more`,`さらに表示`,`显示更多`],showAll:[`Read more`,`すべて読む`,`展开全部`],showLess:[`Show less`,`折りたたむ`,`收起`],browse:[`Browse`,`一覧`,`浏览`],"tree DATASTORE":[`Data`,`データ`,`数据`],"tree PROCESS":[`Jobs`,`ジョブ`,`作业`],skipTree:[`Skip the tree`,`ツリーをスキップ`,`跳过目录树`],emptyFolder:[`There is nothing here.`,`ここには何もありません。`,`这里没有内容。`],job:[`job`,`ジョブ`,`作业`],columnCount:[`{0} {column|columns}`,`{0} カラム`,`{0} 个字段`],openPage:[`Open its page`,`ページを開く`,`打开详情页`],lineage:[`Lineage`,`リネージ`,`血缘`],actions:[`Actions`,`操作`,`操作`],lastWritten:[`Last written`,`最終書き込み`,`最近写入`],due:[`Due`,`期限`,`应到时间`],link:[`Link`,`リンク`,`链接`],type:[`Type`,`型`,`类型`],brokenTests:[`Tests that break`,`実行できなくなるテスト`,`将无法运行的测试`],fieldsOf:[`Fields of {0}`,`{0} のフィールド`,`{0} 的子字段`],filterColumns:[`Filter the columns`,`カラムを絞り込む`,`筛选字段`],tests:[`Tests`,`テスト`,`测试`],"test passed":[`passed`,`成功`,`通过`],"test failed":[`failed`,`失敗`,`未通过`],"test unknown":[`no known result`,`結果は不明`,`结果未知`],whatBreaks:[`What breaks?`,`何が壊れる？`,`会影响什么？`],noSql:[`This job has no known SQL.`,`このジョブの SQL は不明です。`,`此作业没有已知的 SQL。`],inputsAndReaders:[`Inputs and readers`,`入力と利用先`,`输入与使用方`],readsAndWrites:[`Reads and writes`,`読み書き`,`读写`],madeOf:[`Directly upstream`,`入力`,`来源`],feeds:[`Directly downstream`,`出力先`,`流向`],runsTab:[`Runs`,`実行`,`运行`],history:[`History`,`履歴`,`历史`],compareDays:[`Compare with {0} {day|days} ago`,`{0} 日前と比較`,`与 {0} 天前比较`],changesUpstream:[`SQL and table schema changes in the last {0} days, here and upstream`,`過去 {0} 日間の SQL とスキーマの変更（ここと上流）`,`近 {0} 天此处及上游的 SQL 与表结构变更`],moreChanges:[`There may be more changes than are listed.`,`表示されていない変更がある可能性があります。`,`可能还有未列出的变更。`],noneKnown:[`None known.`,`確認されていません。`,`没有已知的。`],incidents:[`Incidents`,`インシデント`,`故障`],wrongNow:[`What is wrong now?`,`いま何が問題？`,`现在有什么问题？`],noIncident:[`Nothing is failing or late.`,`失敗も遅延もありません。`,`没有失败或延迟。`],noIncidentKnown:[`There are no known incidents, but not everything could be checked.`,`既知のインシデントはありませんが、すべては確認できていません。`,`没有已知故障，但未能检查全部内容。`],lasting:[`For {0}`,`{0} 継続中`,`已持续 {0}`],endangers:[`Puts at risk`,`影響を受ける期限`,`危及`],heldUpBy:[`Held up by`,`遅延の原因：`,`受阻于`],options:[`Options`,`オプション`,`选项`],line:[`line {0}`,`{0} 行目`,`第 {0} 行`],indirect:[`+{0} indirect`,`間接 +{0}`,`间接 +{0}`],indirectDown:[`{0} more {table depends|tables depend} on it through filters or joins. Show`,`ほか {0} テーブルがフィルターや結合を通じて依存しています。表示する`,`另有 {0} 张表通过过滤或关联依赖它。显示`],indirectUp:[`{0} more {table affects|tables affect} its rows. Show`,`ほか {0} テーブルが行を左右します。表示する`,`另有 {0} 张表决定其行。显示`],withHidden:[`(including {0} that you hid)`,`（非表示の {0} 件を含む）`,`（含已隐藏的 {0} 个）`],ifDropped:[`If it is dropped: {0}`,`削除した場合: {0}`,`如果删除：{0}`],dropNeedsServer:[`Tests and SQL can depend on a column that has no downstream lineage. Before you drop it, run: headwater affected --drop`,`フローがなくても、テストや SQL がカラムを必要とする場合があります。削除前に実行してください: headwater affected --drop`,`即使没有数据流，测试和 SQL 也可能需要该字段。删除前请运行：headwater affected --drop`],"count breaks":[`{0} {dependent breaks|dependents break}`,`{0} 件が壊れる`,`{0} 个中断`],"count tests":[`{0} {test breaks|tests break}`,`テスト {0} 件が壊れる`,`{0} 个测试无法运行`],"count stale":[`{0} {goes|go} stale`,`{0} 件が更新されなくなる`,`{0} 个不再更新`],"count changes":[`{0} {changes|change}`,`{0} 件が変わる`,`{0} 个变化`],"count inactive":[`{0} affected only through inactive edges`,`{0} 件は停止中のフロー経由のみ`,`{0} 个仅经由不再运行的数据流`],"count fixes":[`{0} to fix`,`要修正 {0} 件`,`{0} 个需修改`],filesToEdit:[`{0} {file|files} to edit`,`編集するファイル {0} 件`,`需修改 {0} 个文件`],placesToFix:[`{0} {place|places} to fix`,`修正箇所 {0} 件`,`需修改 {0} 处`],workFirst:[`{0}, {1} of them first`,`{0}（うち {1} 件を先に）`,`{0}，其中 {1} 项需先处理`],shownOf:[`Showing {0} of {1} affected`,`影響を受ける {1} 件中 {0} 件を表示`,`显示 {1} 个受影响项中的 {0} 个`],inLoggedDays:[`in {0} logged {day|days}`,`（ログ {0} 日分）`,`（{0} 天的日志）`],"stage FIRST":[`Fix first`,`最初に修正`,`先修改`],"stage LATER":[`Then fix`,`次に修正`,`再修改`],"need JOB":[`Job`,`ジョブ`,`作业`],"need ENDPOINT":[`Endpoint`,`エンドポイント`,`接口`],"need PAGE":[`Page`,`ページ`,`页面`],"need TASK":[`Job`,`ジョブ`,`作业`],"need TEST":[`Test`,`テスト`,`测试`],"need FOREIGN_KEY":[`Foreign key`,`外部キー`,`外键`],"need GENERATED_COLUMN":[`Generated column`,`生成カラム`,`生成字段`],"need POLICY":[`Row policy`,`行ポリシー`,`行级策略`],"need TRIGGER":[`Trigger`,`トリガー`,`触发器`],"need DATABASE_OBJECT":[`Database object`,`データベースオブジェクト`,`数据库对象`],statement:[`Statement`,`SQL 文`,`语句`],callsPerDay:[`Calls a day: {0} (days observed: {1})`,`1 日あたり {0} 回 (観測日数: {1})`,`每天 {0} 次（观测 {1} 天）`],runsPerDay:[`Runs a day: {0}`,`1 日あたり {0} 回実行`,`每天运行 {0} 次`],lastUsed:[`Last used: {0}`,`最終使用: {0}`,`最近使用：{0}`],inVersion:[`Version {0}`,`バージョン {0}`,`版本 {0}`],loggedReads:[`Logged queries: {0} (days covered: {1})`,`ログ上のクエリ: {0} 件 (対象日数: {1})`,`日志中的查询：{0} 次（覆盖 {1} 天）`],tracedDays:[`Days covered by traces: {0}`,`トレースの対象日数: {0}`,`链路追踪覆盖 {0} 天`],tracedUse:[`Traced services`,`トレース対象のサービス`,`被追踪的服务`],neededTables:[`Tables that it needs`,`必要なテーブル`,`所需的表`],"outcome breaks":[`Breaks`,`壊れる`,`中断`],"outcome stale":[`Goes stale`,`更新されなくなる`,`不再更新`],"outcome changes":[`Changes`,`変わる`,`变化`],"outcome inactive":[`Only through dormant or one-off edges`,`休止中・単発のフロー経由のみ`,`仅经由休眠或一次性数据流`],noValueAffected:[`No values change, but rows do.`,`値は変わりませんが、行が変わります。`,`取值不变，但行会变化。`],nothingKnownAffected:[`No effect was found, but that is not certain.`,`影響は見つかりませんが、確実ではありません。`,`未发现影响，但并不确定。`],notCertain:[`(not certain)`,`（不確実）`,`（不确定）`],seeDoubt:[`In doubt [{0}]`,`不確実 [{0}]`,`存疑 [{0}]`],ownersToTell:[`Owners to notify: {0}`,`連絡する所有者: {0}`,`需通知的负责人：{0}`],allRows:[`Common to all: {0}`,`すべて共通: {0}`,`全部均为：{0}`],otherConditions:[`{0} more {condition does|conditions do} not affect this column`,`このカラムに影響しない条件がほかに {0} 件`,`另有 {0} 个条件不影响该字段`],FILTER:[`Filter:`,`絞り込み条件:`,`过滤条件：`],GROUP_BY:[`Grouped by:`,`集計単位:`,`分组依据：`],"FILTER in":[`Filter in {0}:`,`{0} の絞り込み条件:`,`{0} 中的过滤条件：`],"GROUP_BY in":[`{0} is grouped by:`,`{0} の集計単位:`,`{0} 的分组依据：`],tableCount:[`{0} {table|tables}`,`{0} テーブル`,`{0} 张表`],filterTables:[`Filter the tables`,`テーブルを絞り込む`,`筛选表`],dotLegend:[`Sensitive data (a ring means possibly sensitive)`,`機密データ（輪は可能性のみ）`,`敏感数据（空心表示仅为可能）`],legend:[`Legend`,`凡例`,`图例`],keyDetails:[`Go to the details panel`,`詳細へ移動`,`移到详情`],keyGraph:[`Go to the lineage graph`,`リネージ図へ移動`,`移到血缘图`],findInCode:[`Find in the code`,`コード内を検索`,`在代码中查找`],code:[`Code`,`コード`,`代码`],sourceCode:[`Source`,`ソース`,`源代码`],compiledSql:[`Compiled SQL`,`コンパイル済み SQL`,`编译后的 SQL`],arguments:[`Arguments`,`引数`,`参数`],inTables:[`in {0} tables`,`{0} テーブルにあり`,`见于 {0} 张表`],otherNames:[`{0} more {column has|columns have} a different name. Show`,`名前の異なるカラムがほかに {0} 件。表示する`,`另有 {0} 个其他名称的字段。显示`],withFlows:[`{0} with lineage`,`リネージあり {0} 件`,`{0} 个有血缘`],withoutInputs:[`Origins (no known inputs)`,`ソース（既知の入力なし）`,`源头（无已知输入）`],otherInputs:[`Intermediate nodes`,`途中`,`中间环节`],noSuspectWithoutRuns:[`No SQL or table schema changes were found in {0} {node|nodes} upstream. Failures and delays are unknown because the jobs report no runs.`,`上流の{0}件に SQL やスキーマの変更はありません。ジョブが実行を報告しないため、失敗や遅延は不明です。`,`上游 {0} 个节点中未发现 SQL 或表结构变更。作业未上报运行，因此失败和延迟未知。`],compiledLine:[`compiled line {0}`,`コンパイル後の {0} 行目`,`编译后第 {0} 行`],notKnown:[`Unknown`,`不明`,`未知`],notAllChecked:[`Not everything upstream could be checked, so a cause may have been missed.`,`上流をすべては確認できなかったため、原因を見落としている可能性があります。`,`未能检查全部上游，可能遗漏了原因。`],sourceProblems:[`Sources: {0} {problem|problems}`,`ソース: 問題 {0} 件`,`数据源：{0} 个问题`],rowsToReview:[`{0} {row|rows} to review`,`確認が必要な行 {0} 件`,`{0} 行待查看`],nothingToReview:[`Inconclusive: see the notes below`,`判断できません。下の注記を参照してください`,`尚无结论：请查看下方说明`],unseenReaders:[`People and unconnected tools may still query this data. Connect a query log to find out.`,`人や未接続のツールが参照している可能性はあります。確認にはクエリログが必要です。`,`用户或未接入的工具仍可能查询它，只有查询日志才能确认。`],noTestResults:[`These tests have no known results.`,`これらのテストの結果は不明です。`,`这些测试的结果未知。`]},an={FAILED_RUN:[`実行失敗`,`运行失败`],MISSING_RUN:[`未完了の実行`,`运行缺失`],LATE_PARTITION:[`パーティション遅延`,`分区延迟`],FAILED_TEST:[`テスト失敗`,`测试失败`],ROW_DROP:[`行数の急減`,`行数骤降`],CHANGED_SQL:[`SQLの変更`,`SQL 变更`],CHANGED_SCHEMA:[`スキーマの変更`,`结构变更`],SAFE:[`順調`,`安全`],AT_RISK:[`危険`,`有风险`],MISSED:[`超過`,`已超时`],WAITING:[`待機中`,`等待中`],DONE:[`完了`,`已完成`],FAILED:[`失敗`,`失败`],STALE:[`再実行が必要`,`需重跑`],TABLE:[`テーブル`,`表`],VIEW:[`ビュー`,`视图`],MATERIALIZED_VIEW:[`マテリアライズドビュー`,`物化视图`],COLUMN:[`カラム`,`字段`],TOPIC:[`トピック`,`主题`],STREAM:[`ストリーム`,`流`],KEY_VALUE:[`キーバリュー`,`键值存储`],FILE:[`ファイル`,`文件`],ENDPOINT:[`エンドポイント`,`接口`],PAGE:[`ページ`,`页面`],EVENT:[`イベント`,`事件`],DASHBOARD:[`ダッシュボード`,`仪表板`],CHART:[`チャート`,`图表`],REPORT:[`レポート`,`报表`],METRIC:[`指標`,`指标`],MODEL:[`モデル`,`模型`],SERVICE:[`サービス`,`服务`],APPLICATION:[`アプリケーション`,`应用`],SYNC:[`同期`,`同步`],SCRIPT:[`スクリプト`,`脚本`],QUERY:[`クエリ`,`查询`],UNKNOWN:[`不明`,`未知`],IDENTITY:[`そのまま`,`直接复制`],TRANSFORMATION:[`変換`,`转换`],AGGREGATION:[`集計`,`聚合`],JOIN:[`結合`,`关联`],FILTER:[`フィルター`,`过滤`],GROUP_BY:[`グループ化`,`分组`],SORT:[`並べ替え`,`排序`],WINDOW:[`ウィンドウ`,`窗口`],SCAN:[`読み取り`,`扫描`],PROJECT:[`射影`,`投影`],AGGREGATE:[`集計`,`聚合`],WRITE:[`書き込み`,`写入`],SET:[`集合演算`,`集合运算`],CONDITIONAL:[`条件`,`条件`],OTHER:[`その他`,`其他`],START:[`開始`,`已开始`],RUNNING:[`実行中`,`运行中`],COMPLETE:[`完了`,`已完成`],FAIL:[`失敗`,`失败`],ABORT:[`中止`,`已中止`],LIMIT:[`件数の上限`,`数量上限`],DEADLINE:[`時間切れ`,`超时`],EDGES:[`線の数の上限`,`连线数量上限`]},on={en:`English`,ja:`日本語`,zh:`中文`},sn=[document.documentElement.lang,...navigator.languages].map(e=>e.slice(0,2)).find(e=>e in on)??`en`,cn=Object.keys(on).indexOf(sn),ln=new Intl.NumberFormat(sn),z=function(e){return(t,...n)=>e[t][cn].replace(/\{([a-z ]+)\|([a-z ]+)\}/g,n[0]===1?`$1`:`$2`).replace(/\{(\d)\}/g,(e,t)=>{let r=n[Number(t)];return typeof r==`number`?ln.format(r):r??``})}(rn),un=e=>an[e]?.[cn-1]??e.toLowerCase().replaceAll(`_`,` `),dn=e=>new Date(e).toLocaleString(sn,{month:`short`,day:`numeric`,hour:`2-digit`,minute:`2-digit`,hourCycle:`h23`,...e.slice(0,4)!==String(new Date().getFullYear())&&{year:`numeric`}}),fn=({activity:e,lastRunAt:t})=>z(e)+(t?` · ${z(`lastRunAt`,dn(t))}`:``),pn=e=>new Date(e).toLocaleTimeString(sn,{hour:`2-digit`,minute:`2-digit`,hourCycle:`h23`});Intl.DateTimeFormat().resolvedOptions().timeZone;var mn={get:()=>sessionStorage.getItem(`token`)??``,set:e=>sessionStorage.setItem(`token`,e)},hn=()=>mn.get()?{Authorization:`Bearer ${mn.get()}`}:{},gn=15,_n=1/0,vn;async function yn(){let e=await fetch(`auth/session`,{headers:hn(),signal:AbortSignal.timeout(3e4)});if(!e.ok)throw Error(`HTTP ${e.status}`);let t=await e.json();return _n=Date.now()+((t.expiresIn??1/0)-gn)*1e3,t}var bn=!0;async function xn(){!bn&&!vn&&Date.now()<_n||(bn=!1,await(vn??=(window.isSecureContext?navigator.locks.request(`session`,yn):yn()).finally(()=>vn=void 0)).catch(()=>void 0))}var Sn=class extends Error{code;constructor(e,t){super(t),this.code=e}},B=class extends String{__apiType;value;__meta__;constructor(e,t){super(e),this.value=e,this.__meta__=t}toString(){return this.value}};new B(`
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
    `,{fragmentName:`TagMark`}),new B(`
    fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}`,{fragmentName:`NodeSummary`}),new B(`
    fragment Listed on Node {
  ...NodeSummary
  description
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    columns(first: 1) {
      totalCount
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`,{fragmentName:`Listed`}),new B(`
    fragment Defined on DefinedTest {
  name
  kind
  column
  columns
  arguments {
    name
    value
  }
  sql
}
    `,{fragmentName:`Defined`}),new B(`
    fragment ReportedSource on NodeSource {
  origin
  authority
  name {
    id
    region
    namespace
    name
  }
  evidence
  facts
  overruled
  since
  until
}
    `,{fragmentName:`ReportedSource`}),new B(`
    fragment Reporters on Node {
  __typename
  ... on DataStore {
    reportedBy {
      ...ReportedSource
    }
  }
  ... on Process {
    reportedBy {
      ...ReportedSource
    }
    writes {
      producers {
        id
        region
        namespace
        name
      }
    }
  }
}
    fragment ReportedSource on NodeSource {
  origin
  authority
  name {
    id
    region
    namespace
    name
  }
  evidence
  facts
  overruled
  since
  until
}`,{fragmentName:`Reporters`}),new B(`
    fragment PathNode on Node {
  __typename
  id
  name
  restricted
  ... on DataStore {
    storeKind: kind
  }
  ... on Process {
    processKind: kind
  }
  ... on Column {
    path
    dataStore {
      id
    }
  }
}
    `,{fragmentName:`PathNode`}),new B(`
    fragment ReportValue on ReportValue {
  text
  number
  estimated
}
    `,{fragmentName:`ReportValue`}),new B(`
    fragment StarterRule on TagRule {
  name
  tag
  value
  column
  except
  type
  description
}
    `,{fragmentName:`StarterRule`}),new B(`
    fragment StarterMatches on TagRuleDryRun {
  matches {
    rule
    node {
      id
      region
      namespace
      name
      description
      tags {
        ...TagMark
      }
      ... on Column {
        path
      }
    }
  }
  totalCount
  complete
  gaps {
    region
    reason
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}`,{fragmentName:`StarterMatches`}),new B(`
    fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}
    `,{fragmentName:`Problem`}),new B(`
    fragment RunData on RunData {
  nodeId
  name
  partitions
  basis
  replacedAt
}
    `,{fragmentName:`RunData`}),new B(`
    fragment LinkedRun on LineageRun {
  process {
    id
    name
  }
  runId
  state
  startedAt
}
    `,{fragmentName:`LinkedRun`}),new B(`
    fragment NeedDetails on Need {
  kind
  name
  statement
  file
  line
  doubt: doubtPhrase
  callsPerDay
  observedDays
  lastUsedAt
  version
}
    `,{fragmentName:`NeedDetails`}),new B(`
    fragment Alert on Notification {
  time
  title
  lines
  receiver
}
    `,{fragmentName:`Alert`}),new B(`
    fragment ReadStore on ReportedName {
  id
  region
  namespace
  name
}
    `,{fragmentName:`ReadStore`}),new B(`
    fragment PlanOperator on PlanNode {
  number
  operator
  inputs
  snippet
}
    `,{fragmentName:`PlanOperator`}),new B(`
    fragment NodeDetails on Node {
  ...NodeSummary
  description
  updatedAt
  tags {
    from
    why
  }
  notices {
    name
    owner
    until
  }
  hiddenBy {
    reason
    owner
  }
  declarations {
    kind
    removed
    of {
      region
      namespace
      name
    }
    column
    from {
      region
      namespace
      name
    }
    fromColumn
    value
    who
    time
    why
  }
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    url
    aliases
    producers {
      id
      name
      processKind: kind
      owners
    }
    consumers {
      id
      name
      processKind: kind
      owners
    }
    partitions(first: 3) {
      nodes {
        name
        createdAt
        expectedBy
      }
    }
  }
  ... on Process {
    sql
    source {
      text
      language
    }
    dialect
    unresolved
    provisional
    lastRun {
      state
      startedAt
      endedAt
    }
    plan {
      ...PlanOperator
    }
    reads {
      id
      namespace
      name
    }
    writes {
      id
      namespace
      name
    }
  }
}
    fragment PlanOperator on PlanNode {
  number
  operator
  inputs
  snippet
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`,{fragmentName:`NodeDetails`}),new B(`
    fragment Destination on DataStore {
  id
  namespace
  name
  kind
  owners
  url
  producers {
    owners
  }
}
    `,{fragmentName:`Destination`}),new B(`
    fragment Distances on Lineage {
  nodes {
    distance
    node {
      id
    }
  }
}
    `,{fragmentName:`Distances`}),new B(`
    fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
    `,{fragmentName:`DoubtCause`}),new B(`
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
    fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`,{fragmentName:`Doubt`}),new B(`
    fragment Hop on Lineage {
  edges {
    from
    to
    kinds
    coarse
    activity
    lastRunAt
    sources {
      kinds
      origin
      provisional
      expression
      process {
        region
        namespace
        restricted
        id
      }
    }
  }
  complete
  doubts {
    ...Doubt
  }
  hidden {
    temporary
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`,{fragmentName:`Hop`}),new B(`
    query Branches($kind: NodeKind!, $path: [String!]!, $first: Int!) {
  browse(kind: $kind, path: $path, first: $first) {
    nodes {
      name
      count
      node {
        __typename
        id
        region
        ... on DataStore {
          storeKind: kind
        }
      }
    }
    totalCount
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`),new B(`
    query Folder($kind: NodeKind!, $path: [String!]!, $first: Int!) {
  browse(kind: $kind, path: $path, first: $first) {
    nodes {
      name
      count
      node {
        ...Listed
      }
    }
    totalCount
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Listed on Node {
  ...NodeSummary
  description
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    columns(first: 1) {
      totalCount
    }
  }
}
fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),new B(`
    query Results($text: String!, $kinds: [NodeKind!], $type: String, $owner: String, $tag: String, $region: String, $first: Int!, $counted: Boolean! = false) {
  search(
    query: $text
    kinds: $kinds
    type: $type
    owner: $owner
    tag: $tag
    region: $region
    first: $first
    order: RELEVANCE
  ) {
    edges {
      namesakes
      node {
        ...Listed
      }
    }
    similar {
      ...Listed
    }
    totalCount @include(if: $counted)
    indexing
    pageInfo {
      hasNextPage
    }
  }
}
    fragment Listed on Node {
  ...NodeSummary
  description
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    columns(first: 1) {
      totalCount
    }
  }
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),new B(`
    query Resolve($name: String!) {
  lineage(of: {name: $name}, granularity: COLUMN, depth: 0, limit: 1) {
    root {
      id
    }
  }
}
    `),new B(`
    query RegionNames {
  regions {
    name
  }
}
    `),new B(`
    query Columns($of: NodeRef!) {
  node(of: $of) {
    ... on DataStore {
      tests {
        ...Defined
      }
      columns(first: 10000, nested: true) {
        totalCount
        nodes {
          id
          path
          type
          description
          restricted
          tags {
            ...TagMark
          }
        }
      }
    }
  }
}
    fragment Defined on DefinedTest {
  name
  kind
  column
  columns
  arguments {
    name
    value
  }
  sql
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}`),new B(`
    query TestResults($of: NodeRef!) {
  runs(of: $of, first: 1) {
    tests {
      name
      column
      passed
      warning
    }
    gaps {
      region
      reason
    }
  }
}
    `),new B(`
    query Neighbours($of: NodeRef!) {
  lineage(of: $of, depth: 1, limit: 1000, filter: {showUnimportant: true}) {
    nodes {
      upstream
      downstream
      node {
        ...Listed
      }
    }
    edges {
      from
      to
      probe
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Listed on Node {
  ...NodeSummary
  description
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    columns(first: 1) {
      totalCount
    }
  }
}
fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),new B(`
    query History($of: NodeRef!, $since: DateTime) {
  rootCause(of: $of, symptom: WRONG, since: $since, first: 100) {
    suspects {
      cause {
        ...Problem
      }
      consequences {
        ...Problem
      }
      consequenceCount
    }
    suspectCount
    complete
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}`),new B(`
    mutation AcknowledgeIncident($incident: ID!, $acknowledged: Boolean!, $note: String) {
  acknowledgeIncident(
    incident: $incident
    acknowledged: $acknowledged
    note: $note
  ) {
    version
  }
}
    `),new B(`
    mutation AssignIncident($incident: ID!, $to: String, $note: String) {
  assignIncident(incident: $incident, to: $to, note: $note) {
    version
  }
}
    `),new B(`
    mutation MuteIncident($incident: ID!, $until: DateTime, $note: String) {
  muteIncident(incident: $incident, until: $until, note: $note) {
    version
  }
}
    `),new B(`
    query Incidents($first: Int!, $since: DateTime, $filter: IncidentFilter) {
  incidents(first: $first, since: $since, filter: $filter) {
    nodes {
      id
      state
      assignee
      acknowledgement {
        who
        note
      }
      mute {
        until
      }
      actions {
        kind
        who
        at
        note
        assignee
        until
      }
      cause {
        ...Problem
      }
      consequences {
        ...Problem
      }
      consequenceCount
      deadlines {
        name
        priority
        state
        reason: reasonPhrase
        node {
          id
          name
        }
      }
    }
    totalCount
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}`),new B(`
    query ProblemsOf($of: [ID!]!, $withDoubts: Boolean!) {
  health(of: $of) {
    unhealthy {
      id
      problems {
        ...Problem
      }
    }
    complete
    doubts @include(if: $withDoubts) {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}`),new B(`
    query Dependents($of: NodeRef!) {
  lineage(of: $of, direction: DOWNSTREAM, depth: 100, limit: 500) {
    nodes {
      node {
        __typename
        id
        name
      }
    }
    complete
  }
}
    `);var Cn=new B(`
    query ComponentRoot($of: NodeRef!) {
  lineage(of: $of, granularity: COLUMN, depth: 0, limit: 1) {
    root {
      __typename
      id
      ... on Column {
        dataStore {
          id
        }
      }
    }
  }
}
    `);new B(`
    query Computation($of: NodeRef!, $asOf: DateTime, $dependencies: [DependencyKind!]!) {
  lineage(
    of: $of
    direction: UPSTREAM
    granularity: COLUMN
    depth: 100
    limit: 500
    asOf: $asOf
    dependencies: $dependencies
    filter: {showUnimportant: true}
  ) {
    nodes {
      node {
        ...NodeSummary
        ... on Column {
          dataStore {
            ...NodeSummary
            producers {
              id
              name
            }
          }
        }
      }
    }
    edges {
      from
      to
      kinds
      coarse
      sources {
        expression
        kinds
        process {
          id
          name
          tags {
            name
          }
        }
      }
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),new B(`
    query InputsOfColumn($of: NodeRef!, $asOf: DateTime, $dependencies: [DependencyKind!]!) {
  lineage(
    of: $of
    direction: UPSTREAM
    granularity: COLUMN
    depth: 1
    asOf: $asOf
    dependencies: $dependencies
    filter: {showUnimportant: true}
  ) {
    nodes {
      node {
        id
        name
        ... on Column {
          path
        }
      }
    }
    edges {
      from
      to
      sources {
        process {
          id
        }
        operators {
          kind
          snippet
        }
      }
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    `),new B(`
    query Inputs($of: NodeRef!, $granularity: Granularity!) {
  lineage(
    of: $of
    direction: UPSTREAM
    granularity: $granularity
    depth: 1
    filter: {showUnimportant: true}
  ) {
    nodes {
      node {
        ...NodeSummary
      }
    }
    edges {
      from
      to
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),new B(`
    mutation Declare($change: DeclarationInput!) {
  declare(changes: [$change]) {
    position
  }
}
    `),new B(`
    query ReportedBy($of: NodeRef!) {
  node(of: $of) {
    ...Reporters
  }
}
    fragment ReportedSource on NodeSource {
  origin
  authority
  name {
    id
    region
    namespace
    name
  }
  evidence
  facts
  overruled
  since
  until
}
fragment Reporters on Node {
  __typename
  ... on DataStore {
    reportedBy {
      ...ReportedSource
    }
  }
  ... on Process {
    reportedBy {
      ...ReportedSource
    }
    writes {
      producers {
        id
        region
        namespace
        name
      }
    }
  }
}`),new B(`
    query DoubtCauses($first: Int!) {
  doubtCauses(first: $first) {
    causes {
      cause {
        ...DoubtCause
      }
      affectedCount
      places {
        stableId
        checksum
        label
        reason: reasonPhrase
        tables
        file {
          source
        }
        acceptance {
          reason
          by
          at
          source
        }
        acceptanceExpired
      }
    }
    totalCount
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`),new B(`
    mutation AcceptDoubts($doubts: [DoubtInput!]!, $reason: String!) {
  acceptDoubts(doubts: $doubts, reason: $reason) {
    __typename
  }
}
    `),new B(`
    mutation ReopenDoubts($stableIds: [String!]!) {
  reopenDoubts(stableIds: $stableIds) {
    __typename
  }
}
    `),new B(`
    query ReportList {
  reports {
    name
    title
    description
    options {
      name
      description
      default
      choices
    }
  }
}
    `),new B(`
    query Report($name: String!, $options: [ReportOptionInput!]!, $kinds: [String!], $owner: String, $namespace: String, $tag: String, $sort: String, $descending: Boolean!, $first: Int!) {
  report(
    name: $name
    options: $options
    kinds: $kinds
    owner: $owner
    namespace: $namespace
    tag: $tag
    sort: $sort
    descending: $descending
    first: $first
  ) {
    ready
    computing
    time
    ageSeconds
    summary {
      label
      type
      value {
        ...ReportValue
      }
    }
    headline
    notes
    kinds {
      name
      description
      finding
    }
    columns {
      key
      title
      type
    }
    rows {
      kind
      name
      namespace
      reason
      node {
        ...PathNode
        owners
      }
      path {
        ...PathNode
      }
      cells {
        ...ReportValue
      }
    }
    totalCount
    omittedCount
    findingCount
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment PathNode on Node {
  __typename
  id
  name
  restricted
  ... on DataStore {
    storeKind: kind
  }
  ... on Process {
    processKind: kind
  }
  ... on Column {
    path
    dataStore {
      id
    }
  }
}
fragment ReportValue on ReportValue {
  text
  number
  estimated
}`);var wn=new B(`
    query TagSettings {
  tagSettings {
    levels
    definitions {
      name
    }
  }
}
    `);new B(`
    query TagPaths($of: NodeRef!, $tag: String) {
  tagged(of: $of, tag: $tag, first: 1000) {
    places {
      node {
        id
      }
      path {
        ...PathNode
      }
    }
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment PathNode on Node {
  __typename
  id
  name
  restricted
  ... on DataStore {
    storeKind: kind
  }
  ... on Process {
    processKind: kind
  }
  ... on Column {
    path
    dataStore {
      id
    }
  }
}`),new B(`
    query AwaitTags($of: NodeRef!) {
  tagged(of: $of, first: 1) {
    complete
  }
}
    `),new B(`
    query Flags($of: NodeRef!) {
  flowFlags(of: $of) {
    number
    kind
    from {
      name
    }
    fromColumn
    toColumn
    why
    who
    at
  }
}
    `),new B(`
    mutation FlagFlow($kind: FlowFlagKind!, $from: NodeRef, $to: NodeRef!, $why: String) {
  flagFlow(kind: $kind, from: $from, to: $to, why: $why) {
    version
  }
}
    `),new B(`
    mutation ResolveFlag($number: Int!, $accept: Boolean!) {
  resolveFlag(number: $number, accept: $accept) {
    version
  }
}
    `),new B(`
    query StarterRules {
  tagSettings {
    starterRules {
      ...StarterRule
    }
    suggestionRules {
      ...StarterRule
    }
  }
}
    fragment StarterRule on TagRule {
  name
  tag
  value
  column
  except
  type
  description
}`),new B(`
    query StarterPreview($rules: [TagRuleInput!]!, $suggestionRules: [TagRuleInput!]!) {
  tagSettings {
    rules {
      name
    }
  }
  byRules: tagRuleDryRun(rules: $rules, first: 1000) {
    ...StarterMatches
  }
  suggested: tagRuleDryRun(rules: $suggestionRules, first: 1000) {
    ...StarterMatches
  }
}
    fragment StarterMatches on TagRuleDryRun {
  matches {
    rule
    node {
      id
      region
      namespace
      name
      description
      tags {
        ...TagMark
      }
      ... on Column {
        path
      }
    }
  }
  totalCount
  complete
  gaps {
    region
    reason
  }
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}`),new B(`
    mutation DefineStarterTag($tag: String!, $level: String) {
  defineTag(name: $tag, level: $level, why: "personal data") {
    changed
  }
}
    `),new B(`
    mutation DeclareTags($changes: [DeclarationInput!]!) {
  declare(changes: $changes) {
    position
  }
}
    `),new B(`
    mutation SetStarterRules($rules: [TagRuleInput!]!) {
  setTagRules(rules: $rules) {
    changed
  }
}
    `);var Tn=new B(`
    query Health($of: [ID!]!, $at: DateTime) {
  health(of: $of, at: $at) {
    unhealthy {
      id
      problems {
        ...Problem
      }
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}`);new B(`
    query RootCause($of: NodeRef!, $symptom: Symptom, $at: DateTime) {
  rootCause(of: $of, symptom: $symptom, at: $at, first: 5) {
    suspects {
      cause {
        ...Problem
      }
      why: whyPhrases
      hops
      path {
        __typename
        id
      }
      consequences {
        ...Problem
      }
      consequenceCount
    }
    suspectCount
    examined
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}`),new B(`
    query Runs($of: NodeRef!, $at: DateTime, $first: Int! = 7) {
  runs(of: $of, at: $at, first: $first) {
    next
    due {
      time
      why: whyPhrase
    }
    runs {
      runId
      state
      startedAt
      endedAt
      error
      rows
    }
    writes {
      time
      partitions
      rows
    }
    tests {
      passed
    }
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`);var En=new B(`
    query DeadlineList($through: NodeRef, $at: DateTime) {
  deadlines(through: $through, at: $at) {
    deadlines {
      name
      priority
      state
      reason: reasonPhrase
      node {
        id
        name
      }
    }
    totalCount
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`);new B(`
    query Deadline($name: String!) {
  deadlines(name: $name) {
    deadlines {
      name
      why
      timeZone
      due
      node {
        id
        name
      }
      blame {
        process {
          id
          name
          owners
        }
        error
      }
      criticalPath {
        process {
          id
          name
        }
        state
        error
        start
        finish
        latestFinish
      }
      silent {
        name
      }
      failedTests {
        ...Problem
      }
      owners {
        name
        signed
        signedBy
        tasks {
          process {
            id
            name
          }
          latestFinish
        }
      }
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    fragment Problem on Finding {
  kind
  since
  until
  evidence: evidencePhrase
  node {
    __typename
    id
    name
    owners
  }
}`),new B(`
    mutation SignDeadline($name: String!, $owner: String!) {
  signDeadline(name: $name, owner: $owner) {
    version
  }
}
    `),new B(`
    mutation SetDeadline($name: String!, $of: NodeRef!, $at: String, $timeZone: String!, $priority: String!) {
  setDeadline(
    name: $name
    of: $of
    at: $at
    timeZone: $timeZone
    priority: $priority
  ) {
    version
  }
}
    `),new B(`
    query Watches($of: NodeRef!) {
  notificationRules(of: $of) {
    name
    receiver
    upstream
  }
  notificationReceivers {
    name
  }
}
    `),new B(`
    mutation Watch($rule: NotificationRuleInput!) {
  setNotificationRule(rule: $rule) {
    version
  }
}
    `),new B(`
    mutation Unwatch($name: String!) {
  removeNotificationRule(name: $name) {
    version
  }
}
    `),new B(`
    query RunLineage($of: NodeRef!, $runId: String!) {
  runLineage(of: $of, runId: $runId, limit: 100) {
    run {
      inputs {
        ...RunData
      }
      outputs {
        ...RunData
      }
    }
    producers {
      writer {
        ...LinkedRun
      }
      through {
        ...RunData
      }
      evidence
    }
    consumers {
      reader {
        ...LinkedRun
        outputs {
          ...RunData
        }
      }
      evidence
    }
    complete
    truncated {
      reason
    }
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment RunData on RunData {
  nodeId
  name
  partitions
  basis
  replacedAt
}
fragment LinkedRun on LineageRun {
  process {
    id
    name
  }
  runId
  state
  startedAt
}`),new B(`
    query JobActivity($of: NodeRef!) {
  node(of: $of) {
    __typename
    ... on Process {
      activity
      successor {
        id
        name
      }
      variants {
        reads {
          id
          name
        }
        writes {
          id
          name
        }
        firstSeen
        lastSeen
        intervalSeconds
        activity
      }
    }
  }
}
    `),new B(`
    query Affected($of: NodeRef!, $change: ImpactChange!, $to: String, $dependencies: [DependencyKind!], $scope: [RowCondition!], $asOf: DateTime) {
  impact(
    of: $of
    change: $change
    to: $to
    dependencies: $dependencies
    scope: $scope
    asOf: $asOf
    limit: 10000
  ) {
    root {
      ...NodeSummary
    }
    fixes {
      stage
      node {
        ...NodeSummary
      }
      process {
        processKind: kind
        id
        name
      }
      reason: reasonPhrase
      doubt: doubtPhrase
      owners
      active
      needs {
        ...NeedDetails
      }
    }
    rootUsage {
      reads
      loggedDays
    }
    tracedDays
    affected {
      node {
        ...NodeSummary
      }
      effect
      cause
      owners
      lines {
        number
        text
      }
      activity
      lastRunAt
      reason: reasonPhrase
      doubt: doubtPhrase
      distance
      priority
      process {
        processKind: kind
        id
        name
        owners
      }
      columns {
        path
      }
      usage {
        reads
        loggedDays
      }
    }
    owners {
      owner
      breaks
      changes
    }
    certain
    tests {
      dataStore
      name
      reason: reasonPhrase
      doubt: doubtPhrase
    }
    excluded {
      from {
        name
      }
      to {
        name
      }
      reason
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment NeedDetails on Need {
  kind
  name
  statement
  file
  line
  doubt: doubtPhrase
  callsPerDay
  observedDays
  lastUsedAt
  version
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),new B(`
    query IfDropped($of: NodeRef!, $asOf: DateTime) {
  impact(of: $of, change: DROP, asOf: $asOf, limit: 10000) {
    affected {
      effect
      cause
      activity
    }
    tests {
      name
    }
    fixes {
      active
    }
    certain
  }
}
    `),new B(`
    query Backfill($of: NodeRef!, $from: String, $to: String, $dependencies: [DependencyKind!]) {
  backfill(of: [$of], from: $from, to: $to, dependencies: $dependencies) {
    skipped {
      task {
        id
        name
      }
      reason
    }
    steps {
      wave
      task {
        id
        name
      }
      runs {
        from
        to
      }
      sequential
      reason
      unknownWindow
      doubt
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}`),new B(`
    query Needs($of: NodeRef!) {
  needs(of: $of, direction: UPSTREAM) {
    needs {
      ...NeedDetails
      dataStore {
        id
        name
      }
    }
    complete
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment NeedDetails on Need {
  kind
  name
  statement
  file
  line
  doubt: doubtPhrase
  callsPerDay
  observedDays
  lastUsedAt
  version
}`),new B(`
    query RegionStates {
  regions {
    name
    healthy
    problem
    position
    lagSeconds
  }
}
    `),new B(`
    query RegionCopies {
  regionCopies {
    copies {
      region
      address
      primary
      connected
      lastContact
      entriesBehind
    }
    gaps {
      region
      reason
    }
  }
}
    `),new B(`
    query Gateways {
  catalog {
    leader
    gateways {
      name
      url
      leads
    }
    cluster {
      problems {
        gateway
        message
      }
    }
  }
}
    `),new B(`
    query DeadLetters($first: Int!) {
  deadLetters(first: $first) {
    letters {
      region
      key
      at
      subject
      reason
    }
    hasMore
    gaps {
      region
      reason
    }
  }
}
    `),new B(`
    mutation ReplayDeadLetter($region: String!, $key: String!) {
  replayDeadLetter(region: $region, key: $key)
}
    `),new B(`
    mutation DropDeadLetter($region: String!, $key: String!) {
  dropDeadLetter(region: $region, key: $key)
}
    `),new B(`
    mutation Retract($source: String, $token: String, $namespace: String, $since: DateTime!, $until: DateTime!, $region: String, $apply: Boolean!, $why: String!) {
  retract(
    source: $source
    token: $token
    namespace: $namespace
    since: $since
    until: $until
    region: $region
    apply: $apply
    why: $why
  ) {
    applied
    reports
    estimated
    added
    changed
    deleted
    caveats
    senders {
      region
      client
      source
      reports
      firstArrival
      lastArrival
    }
    changes {
      effect
      region
      namespace
      name
      details
    }
    gaps {
      region
      reason
    }
  }
}
    `),new B(`
    query Receivers {
  notificationReceivers {
    name
    kind
    pending
    lastSuccess
    lastFailure
  }
  notificationRules {
    name
    of {
      name
    }
    receiver
  }
}
    `),new B(`
    query SentAlerts($first: Int!) {
  notifications(first: $first) {
    state
    queuedAt
    attempts
    error
    message {
      ...Alert
    }
  }
  notificationReceivers {
    name
    lastError
  }
}
    fragment Alert on Notification {
  time
  title
  lines
  receiver
}`),new B(`
    query AlertPreview($name: String!) {
  notificationDryRun(name: $name) {
    totalCount
    messages {
      ...Alert
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    fragment Alert on Notification {
  time
  title
  lines
  receiver
}`),new B(`
    query Reads($user: String, $of: NodeRef, $tag: String, $from: DateTime, $first: Int!) {
  reads(user: $user, of: $of, tag: $tag, from: $from, first: $first) {
    from
    next
    readers {
      user
      dataStore {
        ...ReadStore
      }
      tags
      reads
      lastRead
    }
    reads {
      time
      user
      dataStore {
        ...ReadStore
      }
      through
      columns
      allColumnsKnown
      statement
    }
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment ReadStore on ReportedName {
  id
  region
  namespace
  name
}`),new B(`
    query SearchColumns($text: String!, $tag: String, $owner: String, $type: String, $region: String) {
  search(
    query: $text
    kinds: [DATASTORE]
    tag: $tag
    owner: $owner
    type: $type
    region: $region
    first: 20
  ) {
    nodes {
      ...NodeSummary
      ... on DataStore {
        columns(first: 1000, nested: true) {
          nodes {
            id
            path
          }
        }
      }
    }
    pageInfo {
      hasNextPage
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),new B(`
    query Find($of: NodeRef!) {
  node(of: $of) {
    ...NodeSummary
    ... on Column {
      dataStore {
        id
      }
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`);var er=new B(`
    query Lineage($of: NodeRef!, $direction: Direction!, $depth: Int!, $limit: Int!, $asOf: DateTime, $unimportant: Boolean!, $skipUnseen: Boolean!, $columns: Int! = 200) {
  lineage(
    of: $of
    direction: $direction
    depth: $depth
    limit: $limit
    asOf: $asOf
    filter: {showUnimportant: $unimportant, skipUnseen: $skipUnseen}
  ) {
    root {
      id
    }
    nodes {
      upstream
      downstream
      node {
        ...NodeSummary
        ... on DataStore {
          columns(first: $columns, nested: true) {
            totalCount
            nodes {
              id
              path
              type
              restricted
              tags {
                ...TagMark
              }
            }
          }
        }
      }
    }
    edges {
      from
      to
      kinds
      coarse
      activity
      lastRunAt
      crossRegion
      viaGlobal
      probe
      sources {
        origin
        provisional
        process {
          id
          region
          namespace
          name
          restricted
          processKind: kind
          tags {
            name
          }
        }
      }
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
      after
    }
    gaps {
      region
      reason
    }
    hidden {
      temporary
      unimportant
      filtered
      unseen
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),tr=new B(`
    query ColumnLineage($of: NodeRef!, $asOf: DateTime, $dependencies: [DependencyKind!], $unimportant: Boolean!, $skipUnseen: Boolean!) {
  lineage(
    of: $of
    granularity: COLUMN
    depth: 100
    limit: 2000
    asOf: $asOf
    dependencies: $dependencies
    filter: {showUnimportant: $unimportant, skipUnseen: $skipUnseen}
  ) {
    hidden {
      unimportant
      unseen
    }
    nodes {
      upstream
      downstream
      node {
        ...NodeSummary
        ... on Column {
          dataStore {
            ...NodeSummary
          }
        }
      }
    }
    edges {
      from
      to
      kinds
      coarse
      activity
      lastRunAt
      probe
      sources {
        origin
        provisional
        expression
        process {
          id
          region
          namespace
          name
          restricted
          tags {
            name
          }
        }
      }
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`);new B(`
    query Overview($by: GroupBy!, $open: [ID!]!) {
  overview(by: $by, open: $open) {
    groups {
      id
      name
      region
      platform
      namespace
      path
      count
      open
    }
    dataStores {
      ...NodeSummary
    }
    flows {
      from
      to
      count
    }
    complete
    gaps {
      region
      reason
    }
  }
  regions {
    name
    healthy
    problem
    lagSeconds
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),new B(`
    query RecentChanges {
  recentChanges(first: 40, meaningful: true) {
    changes {
      time
      kind
      others
      node {
        ...NodeSummary
        ... on Process {
          writes {
            name
            storeKind: kind
            restricted
          }
        }
      }
    }
    gaps {
      region
      reason
    }
  }
}
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),new B(`
    query Details($of: NodeRef!) {
  node(of: $of) {
    ...NodeDetails
    ... on DataStore {
      columns(first: 10000, nested: true) {
        totalCount
        nodes {
          id
          path
          type
          description
          restricted
          tags {
            ...TagMark
          }
        }
      }
    }
  }
}
    fragment PlanOperator on PlanNode {
  number
  operator
  inputs
  snippet
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}
fragment NodeDetails on Node {
  ...NodeSummary
  description
  updatedAt
  tags {
    from
    why
  }
  notices {
    name
    owner
    until
  }
  hiddenBy {
    reason
    owner
  }
  declarations {
    kind
    removed
    of {
      region
      namespace
      name
    }
    column
    from {
      region
      namespace
      name
    }
    fromColumn
    value
    who
    time
    why
  }
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    url
    aliases
    producers {
      id
      name
      processKind: kind
      owners
    }
    consumers {
      id
      name
      processKind: kind
      owners
    }
    partitions(first: 3) {
      nodes {
        name
        createdAt
        expectedBy
      }
    }
  }
  ... on Process {
    sql
    source {
      text
      language
    }
    dialect
    unresolved
    provisional
    lastRun {
      state
      startedAt
      endedAt
    }
    plan {
      ...PlanOperator
    }
    reads {
      id
      namespace
      name
    }
    writes {
      id
      namespace
      name
    }
  }
}`),new B(`
    query SqlOfColumn($of: NodeRef!, $depth: Int!, $limit: Int!) {
  sqlChain(of: $of, depth: $depth, limit: $limit) {
    steps {
      process {
        id
        name
        processKind: kind
      }
      dataStore {
        id
      }
      column
      sql
      formulas {
        name
        expression
      }
      dialect
      assumes
      distance
      line
      conditions {
        kind
        text
        query
        block
        line
        onPath
      }
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    `),new B(`
    query Upstream($of: NodeRef!, $granularity: Granularity!, $asOf: DateTime, $unimportant: Boolean!, $skipUnseen: Boolean!) {
  lineage(
    of: $of
    direction: UPSTREAM
    granularity: $granularity
    depth: 1000
    limit: 10000
    asOf: $asOf
    filter: {showUnimportant: $unimportant, skipUnseen: $skipUnseen}
  ) {
    hidden {
      unimportant
      unseen
    }
    root {
      ...NodeSummary
    }
    nodes {
      distance
      node {
        ...NodeSummary
        ... on Column {
          dataStore {
            storeKind: kind
          }
        }
      }
    }
    edges {
      from
      to
      probe
    }
    complete
    doubts {
      ...Doubt
    }
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`);var nr=new B(`
    query Paths($from: NodeRef!, $to: NodeRef!, $asOf: DateTime) {
  paths(from: $from, to: $to, asOf: $asOf, maxDepth: 100, first: 20) {
    paths
    nodes {
      ...NodeSummary
      ... on DataStore {
        columns(first: 200, nested: true) {
          totalCount
          nodes {
            id
            path
            type
            restricted
            tags {
              ...TagMark
            }
          }
        }
      }
    }
    complete
    doubts {
      ...Doubt
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`);new B(`
    query Destinations($of: NodeRef!, $granularity: Granularity!, $kinds: [String!]!, $asOf: DateTime, $unimportant: Boolean!, $skipUnseen: Boolean!) {
  lineage(
    of: $of
    direction: DOWNSTREAM
    granularity: $granularity
    depth: 100
    limit: 1000
    asOf: $asOf
    filter: {dataStoreKinds: $kinds, showUnimportant: $unimportant, skipUnseen: $skipUnseen}
  ) {
    nodes {
      node {
        __typename
        id
        ...Destination
        ... on Column {
          path
          dataStore {
            ...Destination
          }
        }
      }
    }
    edges {
      from
      to
      kinds
      coarse
      probe
    }
    hidden {
      unseen
    }
    complete
    truncated {
      reason
    }
    gaps {
      region
      reason
    }
  }
}
    fragment Destination on DataStore {
  id
  namespace
  name
  kind
  owners
  url
  producers {
    owners
  }
}`),new B(`
    query Usage($of: NodeRef!) {
  usage(of: $of) {
    from
    logged
    reads
    readsOfUnknownColumns
    users
    lastRead
    traced {
      ...NeedDetails
      other: node {
        id
        name
      }
    }
    days {
      day
      reads
    }
    columns {
      path
      reads
    }
    complete
    gaps {
      region
      reason
    }
  }
}
    fragment NeedDetails on Need {
  kind
  name
  statement
  file
  line
  doubt: doubtPhrase
  callsPerDay
  observedDays
  lastUsedAt
  version
}`),new B(`
    query SiteFolder($kind: NodeKind!, $path: [String!]!, $after: String) {
  browse(kind: $kind, path: $path, first: 1000, after: $after) {
    nodes {
      name
      count
      node {
        ...Listed
      }
    }
    pageInfo {
      hasNextPage
      endCursor
    }
    doubts {
      kind
    }
  }
}
    fragment Listed on Node {
  ...NodeSummary
  description
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    columns(first: 1) {
      totalCount
    }
  }
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}`),new B(`
    query SiteNode($of: NodeRef!) {
  columns: node(of: $of) {
    ... on DataStore {
      columns(first: 10000, nested: true) {
        nodes {
          id
          path
          type
          description
          tags {
            ...TagMark
          }
        }
      }
    }
  }
  node(of: $of) {
    ...NodeDetails
    ...Reporters
    facets
    ... on DataStore {
      tests {
        ...Defined
      }
    }
  }
  tablesUp: lineage(of: $of, direction: UPSTREAM, depth: 1, limit: 10000) {
    ...Hop
    ...Distances
  }
  tablesDown: lineage(of: $of, direction: DOWNSTREAM, depth: 1, limit: 10000) {
    ...Hop
    ...Distances
  }
  columnsUp: lineage(
    of: $of
    direction: UPSTREAM
    granularity: COLUMN
    depth: 1
    limit: 10000
  ) {
    ...Hop
  }
  columnsDown: lineage(
    of: $of
    direction: DOWNSTREAM
    granularity: COLUMN
    depth: 1
    limit: 10000
  ) {
    ...Hop
  }
}
    fragment Defined on DefinedTest {
  name
  kind
  column
  columns
  arguments {
    name
    value
  }
  sql
}
fragment PlanOperator on PlanNode {
  number
  operator
  inputs
  snippet
}
fragment ReportedSource on NodeSource {
  origin
  authority
  name {
    id
    region
    namespace
    name
  }
  evidence
  facts
  overruled
  since
  until
}
fragment Reporters on Node {
  __typename
  ... on DataStore {
    reportedBy {
      ...ReportedSource
    }
  }
  ... on Process {
    reportedBy {
      ...ReportedSource
    }
    writes {
      producers {
        id
        region
        namespace
        name
      }
    }
  }
}
fragment Doubt on Doubt {
  stableId
  kind
  message: messagePhrase
  remedy: remedyPhrase
  rank
  cause {
    ...DoubtCause
  }
  acceptance {
    reason
  }
}
fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
fragment NodeSummary on Node {
  __typename
  id
  region
  namespace
  name
  owners
  restricted
  tags {
    ...TagMark
  }
  deletedAt
  notices {
    text
  }
  ... on DataStore {
    storeKind: kind
    platform
    environment
    columnTags {
      ...TagMark
    }
  }
  ... on Process {
    processKind: kind
    environment
  }
  ... on Column {
    path
    type
  }
}
fragment NodeDetails on Node {
  ...NodeSummary
  description
  updatedAt
  tags {
    from
    why
  }
  notices {
    name
    owner
    until
  }
  hiddenBy {
    reason
    owner
  }
  declarations {
    kind
    removed
    of {
      region
      namespace
      name
    }
    column
    from {
      region
      namespace
      name
    }
    fromColumn
    value
    who
    time
    why
  }
  ... on Column {
    dataStore {
      id
    }
  }
  ... on DataStore {
    url
    aliases
    producers {
      id
      name
      processKind: kind
      owners
    }
    consumers {
      id
      name
      processKind: kind
      owners
    }
    partitions(first: 3) {
      nodes {
        name
        createdAt
        expectedBy
      }
    }
  }
  ... on Process {
    sql
    source {
      text
      language
    }
    dialect
    unresolved
    provisional
    lastRun {
      state
      startedAt
      endedAt
    }
    plan {
      ...PlanOperator
    }
    reads {
      id
      namespace
      name
    }
    writes {
      id
      namespace
      name
    }
  }
}
fragment Distances on Lineage {
  nodes {
    distance
    node {
      id
    }
  }
}
fragment Hop on Lineage {
  edges {
    from
    to
    kinds
    coarse
    activity
    lastRunAt
    sources {
      kinds
      origin
      provisional
      expression
      process {
        region
        namespace
        restricted
        id
      }
    }
  }
  complete
  doubts {
    ...Doubt
  }
  hidden {
    temporary
  }
}`),new B(`
    query Sources {
  regions {
    name
    sources {
      name
      kind
      description
      pulled
      lastAttempt
      lastSuccess
      error
      items
      problemCount
      problems {
        where
        line
        reason
      }
    }
  }
}
    `),new B(`
    query Facets($of: NodeRef!) {
  node(of: $of) {
    facets
  }
}
    `);var rr=[`IDENTITY`,`TRANSFORMATION`,`AGGREGATION`,`CONDITIONAL`],ir=({kinds:e})=>e.filter(e=>rr.includes(e)).join()===`IDENTITY`,ar=(e,t)=>`${e} ${t}`;function or(e,t){let n={nodes:new Map,edges:new Map,before:new Map,after:new Map,starts:new Set,temporary:0,unimportant:0,unseen:0},r=(e,t,n)=>{let r=e.get(t);r?r.add(n):e.set(t,new Set([n]))};for(let i of e){for(let{node:e,upstream:r,downstream:a}of i.nodes)n.nodes.set(e.id,e),i.root.id===t&&e.__typename===`DataStore`&&(r??a)===0&&n.starts.add(e.id);for(let e of i.edges)n.edges.set(ar(e.from,e.to),e),r(n.after,e.from,e.to),r(n.before,e.to,e.from);n.temporary=Math.max(n.temporary,i.hidden.temporary)}for(let t of[`unimportant`,`unseen`]){let[r=0,i=0,...a]=e.map(e=>e.hidden[t]);n[t]=Math.max(r+i,...a)}return n}function sr(e,t,n){let r=new Map(n.map(e=>[ar(e.from,e.to),e.probe])),i=(e,t)=>({from:e,to:t,kinds:[],coarse:!1,activity:`ACTIVE`,lastRunAt:null,crossRegion:!1,viaGlobal:null,sources:[],probe:r.get(ar(e,t))??null});return or(e.map(e=>({root:{__typename:`DataStore`,id:t},nodes:e.nodes.map(e=>({node:e,upstream:e.id===t?0:null,downstream:null})),edges:e.paths.flatMap(e=>e.slice(1).map((t,n)=>i(e[n],t))),complete:e.complete,doubts:e.doubts,truncated:null,gaps:e.gaps,hidden:{temporary:0,unimportant:0,filtered:0,unseen:0}})),t)}var cr=e=>e.length>22,lr=e=>e.replace(/^[a-z0-9+-]+:\/\//i,``);function ur(e,t,n=1/0,r){let i=new Map(Array.from(t,e=>[e,0]));for(let[t,a]of i)if(a<n)for(let n of e.get(t)??[])i.has(n)||r&&!r(n)||i.set(n,a+1);return i}var dr=/^(.+) \((?:dashboard|chart|metric)(?: .+)?\)$/;function fr(e){let t=dr.exec(e)?.[1];if(t)return[``,t];if(/[ {]/.test(e)||e.startsWith(`/`)&&e.split(`/`).length<3)return[``,e];let n=e.includes(`/`)?e.lastIndexOf(`/`):e.lastIndexOf(`.`);return n>0&&n<e.length-1?[e.slice(0,n+1),e.slice(n+1)]:[``,e]}var pr=e=>e.__typename===`DataStore`?e.storeKind:e.__typename===`Process`?e.processKind:`COLUMN`,mr=e=>e&&e.__typename!==`Column`&&e.environment||``,hr=e=>e.restricted?`RESTRICTED`:pr(e);function V(e,t){let n=new Map;for(let r of e){let e=t(r);n.get(e)?.push(r)||n.set(e,[r])}return n}var gr={id:`skipped-fields`,kind:`INCOMPLETE_ANSWER`,summary:`a static site does not follow lineage between a column and its fields`,remedy:`Run headwater scan without --html to see this lineage.`};gr.id,gr.summary,gr.remedy;var _r=e=>/[/ ]/.test(e)?` › `:`.`,vr=({name:e,path:t,restricted:n})=>function(e){let[t,n]=fr(e);return t.split(t.endsWith(`/`)?/(?<=.\/)/:/(?<=\.)/).at(-1)+n}(e)+(!t||n&&e===t?``:_r(e)+t);function yr(e,t){let[n=[],...r]=e.map(t),i=n.map((e,t)=>r.every(n=>n[t]===e)),a=(e,t)=>e.filter((e,n)=>e&&i[n]===t).join(` · `);return{shared:a(n,!0),own:e=>a(t(e),!1)}}var br=`[withheld]`,xr=/restricted-[0-9a-f]{16}(?:#restricted-[0-9a-f]{16})?/g,Sr=new Set([`evidence`,`reason`,`doubt`]);function Cr(e,t){return!e.includes(`restricted-`)&&!e.includes(`[withheld]`)?JSON.parse(e):JSON.parse(e,(e,n)=>{if(typeof n!=`string`)return n;if(n===`[withheld]`)return e===`name`||e===`who`?t.restricted:t.withheld;let r=n.replace(xr,t.restricted);return Sr.has(e)?r.replaceAll(br,t.withheld):r})}var wr=async function(){return{}}().catch(()=>({}));function Tr(e,t,n){if(typeof e==`string`)return e.replaceAll(br,()=>z(`withheld`));if(`parts`in e)return e.parts.map(e=>Tr(e,t,n)).join(``);let r=(e.values??[]).map(e=>Tr(e,t,n)),[i=``,a=``]=r;switch(e.kind){case`NAME`:case`COLUMN`:return vr({name:i,path:a,restricted:i===z(`restricted`)});case`TIME`:return dn(a);case`TIME_OF_DAY`:return pn(a);case`IN_LINE`:case`IN_COMPILED_LINE`:if(n)return i}return(t[e.kind]??e.english).replace(/\{(\d)\}/g,(e,t)=>r[Number(t)]??``)}async function Er(e){let t=await wr,n=e=>{for(let r in e){let i=e[r];typeof i==`object`&&i&&r!==`facets`&&(`english`in i||`parts`in i?e[r]=Tr(i,t,Array.isArray(e.lines)&&e.lines.length>0):n(i))}};return n({answer:e}),e}var ei=e=>e instanceof Sn&&e.code===`FORBIDDEN`,ti={url:`graphql`,headers:()=>xn().then(hn),offline:z(`offline`)},ni=d.createContext(ti);async function ri(e,t,n,r=ti){let i=await r.headers(),a;try{a=await fetch(r.url,{method:`POST`,signal:n??null,headers:{"Content-Type":`application/json`,...i},body:JSON.stringify({query:e,variables:t})})}catch(e){throw n?.aborted?e:new Sn(`OFFLINE`,r.offline)}let o={restricted:z(`restricted`),withheld:z(`withheld`)},s=await a.text().then(e=>Cr(e.replace(ii,`$1`),o)).catch(()=>null);await Er(s?.data);let c=s?.errors?.[0];if(s?.data&&(!c||Object.values(s.data).some(e=>e!==null)))return{...s.data,...c&&{warning:c.message}};throw c?new Sn(c.extensions?.code??`INTERNAL`,c.message):a.status===403?new Sn(`FORBIDDEN`,`HTTP 403`):new Sn(a.status===401?`UNAUTHENTICATED`:`OFFLINE`,`${z(`offline`)} (HTTP ${a.status})`)}var ii=/("(?:id|from|to)":"[\w-]{22,32})@[^"]*/g,ai={OFFLINE:2,UNAVAILABLE:1,OVERLOADED:2,TIMEOUT:2},oi=()=>new mt({defaultOptions:{queries:{staleTime:3e4,networkMode:`always`,retry:(e,t)=>t instanceof Sn&&e<(ai[t.code]??0)}}});oi();var si=e=>void e.cancelQueries().then(()=>e.invalidateQueries());function ci(e,t,n={}){let r=n.refresh??!1,i=d.useContext(ni);return function(e,t){return St(e,nt,t)}({queryKey:[String(e),t],queryFn:({signal:n})=>ri(e,t,n,i),enabled:(n.enabled??!0)&&!0,refetchInterval:e=>typeof r==`function`?r(e.state.data):r,...typeof r==`number`&&{staleTime:2e3},...n.retry===!1&&{retry:!1},...n.keep&&{placeholderData:ce}})}var li=e=>(e.match(/\d+[xX]\d+|[A-Z]?[a-z]+|[A-Z]|\d+/g)??[]).join(`-`).toLowerCase();function ui(e,t,n=[]){if(t==null)throw Error(`[lucide]: iconNode is required when icon name is used`);return{name:li(e),size:24,node:t,...n.length>0?{aliases:n}:{}}}var di=e=>{let t=``,n=!1;for(let r of e)r===`-`||r===`_`||r<=` `?n=t.length>0:(t.length===0?t+=r.toLowerCase():t+=n?r.toUpperCase():r,n=!1);return t},fi=e=>{let t=di(e);return t.charAt(0).toUpperCase()+t.slice(1)},pi=(...e)=>{let t=new Set;for(let n of e)if(typeof n==`string`)for(let e of n.split(/\s+/))e&&t.add(e);return[...t].join(` `)},mi={xmlns:`http://www.w3.org/2000/svg`,width:24,height:24,viewBox:`0 0 24 24`,fill:`none`,stroke:`currentColor`,"stroke-width":2,"stroke-linecap":`round`,"stroke-linejoin":`round`};function hi(e){return e!=null}function gi(e,t={}){let n=t.attributeNames??{},r=e=>n[e]??e,i=e.size??e.width??mi.width,a=e.size??e.height??mi.height,o=e.aliases?.filter(e=>typeof e==`string`&&e.trim()!==``).map(e=>`lucide-${e}`)??[],s=[...e.name?[`lucide-${e.name}`]:[],...o],c=t.className?.split(` `).filter(Boolean)??[],l=t.includeDefaultClasses===!1?pi(...c):pi(`lucide`,...s,...c),u=t.strokeWidth??mi[`stroke-width`];if(t.absoluteStrokeWidth){let n=Number(u)*Number(e.size??e.width??mi.width)/Number(t.size??t.width??mi.width);Number.isFinite(n)&&(u=n)}return[`svg`,{...Object.entries(mi).reduce((e,[t,n])=>(e[r(t)]=n,e),{}),...`color`in t&&t.color&&{[r(`stroke`)]:t.color},...`size`in t&&hi(t.size)&&{[r(`width`)]:t.size,[r(`height`)]:t.size},...`width`in t&&hi(t.width)&&{[r(`width`)]:t.width},...`height`in t&&hi(t.height)&&{[r(`height`)]:t.height},[r(`stroke-width`)]:u,...l&&{[r(`class`)]:l},[r(`viewBox`)]:`0 0 ${i} ${a}`,...t.hasA11yProp===!1?{[r(`aria-hidden`)]:`true`}:{},...`attributes`in t&&t.attributes},e.node.map(e=>{let[n,i,a]=e,o=t.nonScalingStroke?{[r(`vector-effect`)]:`non-scaling-stroke`,...i}:i;return a?[n,o,a]:[n,o]})]}function _i(e,t={}){return gi(e,{...t,attributeNames:{...t.attributeNames,class:`className`,"stroke-width":`strokeWidth`,"stroke-linecap":`strokeLinecap`,"stroke-linejoin":`strokeLinejoin`,"vector-effect":`vectorEffect`}})}var vi=e=>{if(typeof e!=`object`||!e)return!1;for(let t in e)if(Object.prototype.hasOwnProperty.call(e,t)&&(t.startsWith(`aria-`)||t===`role`||t===`title`)&&e[t]!=null)return!0;return!1},yi=d.createContext({}),bi=()=>d.useContext(yi),xi=d.forwardRef(({color:e,size:t,width:n,height:r,strokeWidth:i,absoluteStrokeWidth:a,nonScalingStroke:o,className:s=``,children:c,iconNode:l=[],icon:u={node:l,aliases:[],size:24},...f},p)=>{let{size:m=24,strokeWidth:h=2,absoluteStrokeWidth:g=!1,nonScalingStroke:_=!1,color:v=`currentColor`,className:y=``}=bi()??{},b=vi(f),[x,S,C=[]]=_i(u,{color:e??v,width:n??t??m,height:r??t??m,strokeWidth:i??h,absoluteStrokeWidth:a??g,nonScalingStroke:o??_,className:pi(y,s),hasA11yProp:b,attributes:f});return d.createElement(x,{ref:p,...S},[...C.map(([e,t])=>d.createElement(e,t)),...Array.isArray(c)?c:[c]])});function H(e,t=[],n=[]){let r=typeof e==`string`?ui(e,t,n):e,i=d.forwardRef(({className:e,...t},n)=>d.createElement(xi,{ref:n,icon:r,className:e,...t}));return r.name&&(i.displayName=fi(r.name)),i}var Si={name:`app-window`,size:24,node:[[`rect`,{x:`2`,y:`4`,width:`20`,height:`16`,rx:`2`,key:`izxlao`}],[`path`,{d:`M14 4v4`,key:`o72zus`}],[`path`,{d:`M18 4v4`,key:`3b56o8`}],[`path`,{d:`M2 8h20`,key:`d11cs7`}]]};Si.node;var Ci=H(Si),wi={name:`arrow-down`,size:24,node:[[`path`,{d:`M12 5v14`,key:`s699le`}],[`path`,{d:`m19 12-7 7-7-7`,key:`1idqje`}]]};wi.node;var Ti=H(wi),Ei={name:`arrow-left`,size:24,node:[[`path`,{d:`m12 19-7-7 7-7`,key:`1l729n`}],[`path`,{d:`M19 12H5`,key:`x3x0zl`}]]};Ei.node;var ea=H(Ei),ta={name:`arrow-right`,size:24,node:[[`path`,{d:`M5 12h14`,key:`1ays0h`}],[`path`,{d:`m12 5 7 7-7 7`,key:`xquz4c`}]]};ta.node;var na=H(ta),ra={name:`arrow-up`,size:24,node:[[`path`,{d:`m5 12 7-7 7 7`,key:`hav0vg`}],[`path`,{d:`M12 19V5`,key:`x0mq9r`}]]};ra.node;var ia=H(ra),aa={name:`boxes`,size:24,node:[[`path`,{d:`M2.97 12.92A2 2 0 0 0 2 14.63v3.24a2 2 0 0 0 .97 1.71l3 1.8a2 2 0 0 0 2.06 0L12 19v-5.5l-5-3z`,key:`1qlbk4`}],[`path`,{d:`m7 16.5-4.74-2.85`,key:`1o9zyk`}],[`path`,{d:`m7 16.5 5-3`,key:`va8pkn`}],[`path`,{d:`M7 16.5v5.17`,key:`jnp8gn`}],[`path`,{d:`M12 13.5V19l3.97 2.38a2 2 0 0 0 2.06 0l3-1.8a2 2 0 0 0 .97-1.71v-3.24a2 2 0 0 0-.97-1.71L17 10.5z`,key:`5rf302`}],[`path`,{d:`m17 16.5-5-3`,key:`8arw3v`}],[`path`,{d:`m17 16.5 4.74-2.85`,key:`8rfmw`}],[`path`,{d:`M17 16.5v5.17`,key:`k6z78m`}],[`path`,{d:`M7.97 4.42A2 2 0 0 0 7 6.13v4.37l5 3 5-3V6.13a2 2 0 0 0-.97-1.71l-3-1.8a2 2 0 0 0-2.06 0z`,key:`l0qva1`}],[`path`,{d:`M12 8 7.26 5.15`,key:`1vbdud`}],[`path`,{d:`m12 8 4.74-2.85`,key:`3rx089`}],[`path`,{d:`M12 13.5V8`,key:`1io7kd`}]]};aa.node;var oa=H(aa),sa={name:`braces`,size:24,node:[[`path`,{d:`M8 3H7a2 2 0 0 0-2 2v5a2 2 0 0 1-2 2 2 2 0 0 1 2 2v5c0 1.1.9 2 2 2h1`,key:`ezmyqa`}],[`path`,{d:`M16 21h1a2 2 0 0 0 2-2v-5c0-1.1.9-2 2-2a2 2 0 0 1-2-2V5a2 2 0 0 0-2-2h-1`,key:`e1hn23`}]],aliases:[`curly-braces`]};sa.node;var ca=H(sa),la={name:`chart-column`,size:24,node:[[`path`,{d:`M3 3v16a2 2 0 0 0 2 2h16`,key:`c24i48`}],[`path`,{d:`M18 17V9`,key:`2bz60n`}],[`path`,{d:`M13 17V5`,key:`1frdt8`}],[`path`,{d:`M8 17v-3`,key:`17ska0`}]],aliases:[`bar-chart-3`]};la.node;var ua=H(la),da={name:`circle-exclamation-point`,size:24,node:[[`circle`,{cx:`12`,cy:`12`,r:`10`,key:`1mglay`}],[`line`,{x1:`12`,x2:`12`,y1:`8`,y2:`12`,key:`1pkeuh`}],[`line`,{x1:`12`,x2:`12.01`,y1:`16`,y2:`16`,key:`4dfq90`}]],aliases:[`alert-circle`,`circle-alert`]};da.node;var fa=H(da),pa={name:`columns-2`,size:24,node:[[`rect`,{width:`18`,height:`18`,x:`3`,y:`3`,rx:`2`,key:`afitv7`}],[`path`,{d:`M12 3v18`,key:`108xh3`}]],aliases:[`columns`]};pa.node;var ma=H(pa),ha={name:`copy`,size:24,node:[[`rect`,{width:`14`,height:`14`,x:`8`,y:`8`,rx:`2`,ry:`2`,key:`17jyea`}],[`path`,{d:`M4 16c-1.1 0-2-.9-2-2V4c0-1.1.9-2 2-2h10c1.1 0 2 .9 2 2`,key:`zix9uf`}]]};ha.node;var ga=H(ha),_a={name:`database`,size:24,node:[[`ellipse`,{cx:`12`,cy:`5`,rx:`9`,ry:`3`,key:`msslwz`}],[`path`,{d:`M3 5v14a9 3 0 0 0 18 0V5`,key:`aqi0yr`}],[`path`,{d:`M3 12a9 3 0 0 0 18 0`,key:`115u2b`}]]};_a.node;var va=H(_a),ya={name:`file`,size:24,node:[[`path`,{d:`M6 22a2 2 0 0 1-2-2V4a2 2 0 0 1 2-2h8a2.4 2.4 0 0 1 1.704.706l3.588 3.588A2.4 2.4 0 0 1 20 8v12a2 2 0 0 1-2 2z`,key:`1oefj6`}],[`path`,{d:`M14 2v5a1 1 0 0 0 1 1h5`,key:`wfsgrz`}]]};ya.node;var ba=H(ya),xa={name:`layers`,size:24,node:[[`path`,{d:`M12.83 2.18a2 2 0 0 0-1.66 0L2.6 6.08a1 1 0 0 0 0 1.83l8.58 3.91a2 2 0 0 0 1.66 0l8.58-3.9a1 1 0 0 0 0-1.83z`,key:`zw3jo`}],[`path`,{d:`M2 12a1 1 0 0 0 .58.91l8.6 3.91a2 2 0 0 0 1.65 0l8.58-3.9A1 1 0 0 0 22 12`,key:`1wduqc`}],[`path`,{d:`M2 17a1 1 0 0 0 .58.91l8.6 3.91a2 2 0 0 0 1.65 0l8.58-3.9A1 1 0 0 0 22 17`,key:`kqbvx6`}]],aliases:[`layers-3`]};xa.node;var Sa=H(xa),Ca={name:`layout-dashboard`,size:24,node:[[`rect`,{width:`7`,height:`9`,x:`3`,y:`3`,rx:`1`,key:`10lvy0`}],[`rect`,{width:`7`,height:`5`,x:`14`,y:`3`,rx:`1`,key:`16une8`}],[`rect`,{width:`7`,height:`9`,x:`14`,y:`12`,rx:`1`,key:`1hutg5`}],[`rect`,{width:`7`,height:`5`,x:`3`,y:`16`,rx:`1`,key:`ldoo1y`}]]};Ca.node;var wa=H(Ca),Ta={name:`loader-circle`,size:24,node:[[`path`,{d:`M21 12a9 9 0 1 1-6.219-8.56`,key:`13zald`}]],aliases:[`loader-2`]};Ta.node;var Ea=H(Ta),eo={name:`lock`,size:24,node:[[`rect`,{width:`18`,height:`11`,x:`3`,y:`11`,rx:`2`,ry:`2`,key:`1w4ew1`}],[`path`,{d:`M7 11V7a5 5 0 0 1 10 0v4`,key:`fwvmzm`}]]};eo.node;var to=H(eo),no={name:`maximize`,size:24,node:[[`path`,{d:`M8 3H5a2 2 0 0 0-2 2v3`,key:`1dcmit`}],[`path`,{d:`M21 8V5a2 2 0 0 0-2-2h-3`,key:`1e4gt3`}],[`path`,{d:`M3 16v3a2 2 0 0 0 2 2h3`,key:`wsl5sc`}],[`path`,{d:`M16 21h3a2 2 0 0 0 2-2v-3`,key:`18trek`}]]};no.node;var ro=H(no),io={name:`megaphone`,size:24,node:[[`path`,{d:`M11 6a13 13 0 0 0 8.4-2.8A1 1 0 0 1 21 4v12a1 1 0 0 1-1.6.8A13 13 0 0 0 11 14H5a2 2 0 0 1-2-2V8a2 2 0 0 1 2-2z`,key:`q8bfy3`}],[`path`,{d:`M6 14a12 12 0 0 0 2.4 7.2 2 2 0 0 0 3.2-2.4A8 8 0 0 1 10 14`,key:`1853fq`}],[`path`,{d:`M8 6v8`,key:`15ugcq`}]]};io.node;var ao=H(io),oo={name:`minus`,size:24,node:[[`path`,{d:`M5 12h14`,key:`1ays0h`}]]};oo.node;var so=H(oo),co={name:`octagon-exclamation-point`,size:24,node:[[`path`,{d:`M12 16h.01`,key:`1drbdi`}],[`path`,{d:`M12 8v4`,key:`1got3b`}],[`path`,{d:`M15.312 2a2 2 0 0 1 1.414.586l4.688 4.688A2 2 0 0 1 22 8.688v6.624a2 2 0 0 1-.586 1.414l-4.688 4.688a2 2 0 0 1-1.414.586H8.688a2 2 0 0 1-1.414-.586l-4.688-4.688A2 2 0 0 1 2 15.312V8.688a2 2 0 0 1 .586-1.414l4.688-4.688A2 2 0 0 1 8.688 2z`,key:`1fd625`}]],aliases:[`alert-octagon`,`octagon-alert`]};co.node;var lo=H(co),uo={name:`pin`,size:24,node:[[`path`,{d:`M12 17v5`,key:`bb1du9`}],[`path`,{d:`M9 10.76a2 2 0 0 1-1.11 1.79l-1.78.9A2 2 0 0 0 5 15.24V16a1 1 0 0 0 1 1h12a1 1 0 0 0 1-1v-.76a2 2 0 0 0-1.11-1.79l-1.78-.9A2 2 0 0 1 15 10.76V7a1 1 0 0 1 1-1 2 2 0 0 0 0-4H8a2 2 0 0 0 0 4 1 1 0 0 1 1 1z`,key:`1nkz8b`}]]};uo.node;var fo=H(uo),po={name:`plus`,size:24,node:[[`path`,{d:`M5 12h14`,key:`1ays0h`}],[`path`,{d:`M12 5v14`,key:`s699le`}]]};po.node;var mo=H(po),ho={name:`radio-tower`,size:24,node:[[`path`,{d:`M4.9 16.1C1 12.2 1 5.8 4.9 1.9`,key:`s0qx1y`}],[`path`,{d:`M7.8 4.7a6.14 6.14 0 0 0-.8 7.5`,key:`1idnkw`}],[`circle`,{cx:`12`,cy:`9`,r:`2`,key:`1092wv`}],[`path`,{d:`M16.2 4.8c2 2 2.26 5.11.8 7.47`,key:`ojru2q`}],[`path`,{d:`M19.1 1.9a9.96 9.96 0 0 1 0 14.1`,key:`rhi7fg`}],[`path`,{d:`M9.5 18h5`,key:`mfy3pd`}],[`path`,{d:`m8 22 4-11 4 11`,key:`25yftu`}]]};ho.node;var go=H(ho),_o={name:`settings`,size:24,node:[[`path`,{d:`M9.671 4.136a2.34 2.34 0 0 1 4.659 0 2.34 2.34 0 0 0 3.319 1.915 2.34 2.34 0 0 1 2.33 4.033 2.34 2.34 0 0 0 0 3.831 2.34 2.34 0 0 1-2.33 4.033 2.34 2.34 0 0 0-3.319 1.915 2.34 2.34 0 0 1-4.659 0 2.34 2.34 0 0 0-3.32-1.915 2.34 2.34 0 0 1-2.33-4.033 2.34 2.34 0 0 0 0-3.831A2.34 2.34 0 0 1 6.35 6.051a2.34 2.34 0 0 0 3.319-1.915`,key:`1i5ecw`}],[`circle`,{cx:`12`,cy:`12`,r:`3`,key:`1v7zrd`}]]};_o.node;var vo=H(_o),yo={name:`sigma`,size:24,node:[[`path`,{d:`M18 7V5a1 1 0 0 0-1-1H6.5a.5.5 0 0 0-.4.8l4.5 6a2 2 0 0 1 0 2.4l-4.5 6a.5.5 0 0 0 .4.8H17a1 1 0 0 0 1-1v-2`,key:`wuwx1p`}]]};yo.node;var bo=H(yo),xo={name:`table-2`,size:24,node:[[`path`,{d:`M3 9h18`,key:`1pudct`}],[`path`,{d:`M9 3v18`,key:`fh3hqa`}],[`rect`,{x:`3`,y:`3`,width:`18`,height:`18`,rx:`2`,key:`h1oib`}]]};xo.node;var So=H(xo),Co={name:`triangle-exclamation-point`,size:24,node:[[`path`,{d:`m21.73 18-8-14a2 2 0 0 0-3.48 0l-8 14A2 2 0 0 0 4 21h16a2 2 0 0 0 1.73-3`,key:`wmoenq`}],[`path`,{d:`M12 9v4`,key:`juzpu7`}],[`path`,{d:`M12 17h.01`,key:`p32p05`}]],aliases:[`alert-triangle`,`triangle-alert`]};Co.node;var wo=H(Co),To={name:`view`,size:24,node:[[`path`,{d:`M21 17v2a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2v-2`,key:`mrq65r`}],[`path`,{d:`M21 7V5a2 2 0 0 0-2-2H5a2 2 0 0 0-2 2v2`,key:`be3xqs`}],[`circle`,{cx:`12`,cy:`12`,r:`1`,key:`41hilf`}],[`path`,{d:`M18.944 12.33a1 1 0 0 0 0-.66 7.5 7.5 0 0 0-13.888 0 1 1 0 0 0 0 .66 7.5 7.5 0 0 0 13.888 0`,key:`11ak4c`}]]};To.node;var Eo=H(To),es={name:`warehouse`,size:24,node:[[`path`,{d:`M18 21V10a1 1 0 0 0-1-1H7a1 1 0 0 0-1 1v11`,key:`pb2vm6`}],[`path`,{d:`M22 19a2 2 0 0 1-2 2H4a2 2 0 0 1-2-2V8a2 2 0 0 1 1.132-1.803l7.95-3.974a2 2 0 0 1 1.837 0l7.948 3.974A2 2 0 0 1 22 8z`,key:`doq5xv`}],[`path`,{d:`M6 13h12`,key:`yf64js`}],[`path`,{d:`M6 17h12`,key:`1jwigz`}]]};es.node;var ts=H(es),ns={name:`zap`,size:24,node:[[`path`,{d:`M15.914 4a1.5 1.5 0 0 0-2.474-1.561l-9 9A1.5 1.5 0 0 0 5.5 14h4.002a.5.5 0 0 1 .471.666L8.086 20a1.5 1.5 0 0 0 2.475 1.56l9-9A1.5 1.5 0 0 0 18.5 10h-3.997a.5.5 0 0 1-.472-.667z`,key:`1ozidm`}]]};ns.node;var rs=H(ns),is={of:``,selected:``,process:``,up:1,down:1,grown:[],path:``,open:[],hidden:[],pinned:[],by:``,at:``,compare:!1,direct:!0,whole:!1,table:``,unimportant:!1,inactive:!1,unseen:!1,possible:!1,production:!1,change:`DATA`,rows:``,newType:``,selectOnly:!1,deadline:``,columnUp:-1,columnDown:-1,unfolded:[],allLines:!1,trail:[],report:``,kind:``,owner:``,options:[],sort:``,descending:!1,symptom:``,about:``,tab:``,filter:``,line:``,browse:``,folder:[],find:``,tag:``,unhealthy:!1,incidents:!1,namespace:``,state:``,assignee:``,user:``,days:7,operations:``};{let e=location.search,t=new URLSearchParams(e),n={...is};for(let[e,r]of Object.entries(is)){let i=t.get(e);i!==null&&(n[e]=Array.isArray(r)?i.split(` `).filter(Boolean):typeof r==`number`?Math.min(1e3,Math.max(0,Number(i)||0)):typeof r==`boolean`?i===`true`:i)}}function as(e,t,n=is){let{columnUp:r,columnDown:i,unfolded:a}=t.selected===void 0||t.selected===e.selected?e:n,o=[`of`,`selected`,`process`].some(n=>t[n]!==void 0&&t[n]!==e[n]);return{...e,columnUp:r,columnDown:i,unfolded:a,symptom:o?n.symptom:e.symptom,...t}}function os(e){return[...V(e.toSorted((e,t)=>e.rank-t.rank),e=>e.cause.id).values()].map(e=>({...e[0].cause,...e.every(t=>t.remedy===e[0].remedy)&&{remedy:e[0].remedy},doubts:[...new Map(e.map(e=>[e.message,e])).values()]}))}var ss=e=>new Set(e.map(e=>e.stableId)).size;function cs({text:e,causes:t}){return g.jsxs(`details`,{children:[g.jsx(`summary`,{children:e}),g.jsx(`div`,{tabIndex:0,role:`group`,"aria-label":e,children:t.map(e=>g.jsx(ls,{cause:e,isOnly:t.length===1},e.id))}),!1]})}function ls({cause:{summary:e,remedy:t,doubts:n},isOnly:r}){let i=n.every(e=>e.acceptance),a=n.map(e=>{let n=e.acceptance?e.acceptance.reason:e.remedy!==t&&e.remedy;return g.jsxs(`p`,{children:[e.message,n&&g.jsxs(`em`,{children:[` — `,n]})]},e.message)}),o=!i&&g.jsx(`p`,{children:g.jsx(`em`,{children:t})});return r?g.jsxs(g.Fragment,{children:[o,(i||n.length>1)&&a]}):g.jsxs(`section`,{className:`cause`,children:[n.length===1?a:g.jsxs(`details`,{children:[g.jsx(`summary`,{children:z(`causeCount`,ss(n),e)}),a]}),o]})}var us=d.createContext(null);function ds({region:e,text:t,children:n}){let r=d.useContext(us);return d.useLayoutEffect(()=>r?.({region:e,text:t}),[r,e,t]),r?null:n}function fs({size:e}){let[t,n]=d.useState(!1),r=v();return d.useEffect(()=>{let e=setTimeout(()=>n(!0),5e3);return()=>clearTimeout(e)},[t]),g.jsxs(g.Fragment,{children:[g.jsx(Ea,{className:`spin`,size:e,"aria-hidden":`true`}),` `,z(t?`slow`:`loading`),t&&g.jsx(`button`,{onClick:()=>{n(!1),si(r)},children:z(`retry`)})]})}var ps=()=>g.jsx(`p`,{className:`empty`,role:`status`,children:g.jsx(fs,{size:18})});function ms({error:e,retry:t}){return g.jsxs(`div`,{className:`empty`,role:`alert`,children:[g.jsx(fa,{size:22,"aria-hidden":`true`}),g.jsx(`p`,{children:e.message}),t&&g.jsx(`button`,{onClick:t,children:z(`retry`)})]})}function hs({notes:e,busy:t,inPlace:n}){if(e.length===0&&!t)return null;let r=e.filter(e=>e.kind===`legend`||e.kind===`line`);return g.jsxs(`ul`,{className:`notes`,"aria-live":`polite`,children:[t&&g.jsx(`li`,{children:g.jsx(fs,{size:13})}),e.filter(e=>!r.includes(e)).map(e=>e.region&&!n?g.jsx(ds,{region:e.region,text:e.text,children:g.jsx(gs,{note:e})},e.text):g.jsx(gs,{note:e},e.text)),r.length>0&&g.jsx(`li`,{className:`key`,children:g.jsxs(`details`,{children:[g.jsx(`summary`,{children:z(`legend`)}),r.map(e=>g.jsx(`p`,{className:e.kind,children:e.text},e.text))]})})]})}function gs({note:{kind:e,text:t,title:n,action:r,causes:i}}){return g.jsxs(`li`,{className:e,title:n,children:[(e===`gap`||e===`cut`)&&g.jsx(wo,{size:13,"aria-hidden":`true`}),r?g.jsx(`button`,{onClick:r,children:t}):i?g.jsx(cs,{text:t,causes:i}):t]})}var _s=class extends d.Component{state={};static getDerivedStateFromError(e){return{error:e instanceof TypeError&&/import|module/i.test(e.message)?Error(z(`offline`)):e}}componentDidUpdate(e){this.state.error&&e.resetOn!==this.props.resetOn&&this.setState({error:void 0})}render(){let{error:e}=this.state;return e?g.jsx(ms,{error:e,retry:()=>this.setState({error:void 0})}):this.props.children}},vs=d.createContext(void 0);function ys({children:e}){let{data:t}=ci(wn,{},{retry:!1,refresh:3e4});return g.jsx(vs,{value:t?.tagSettings,children:e})}var bs=()=>d.useContext(vs),xs=()=>bs()?.levels??[],Ss=e=>/^[Q-Za-v]([\w-]{20}[AQgw]|[\w-]{31})(@.*)?$/.test(e),Cs=e=>Ss(e)&&/[a-z]/.test(e)&&/[A-Z]/.test(e),ws=[`node`,`namespace`,`region`,`column`,`direction`,`depth`,`theme`,`server`],Ts={direction:[`upstream`,`downstream`,`both`],theme:[`light`,`dark`,`auto`]};function Es(e){let{node:t,namespace:n,region:r,column:i}=e;if(!t)return Error(z(`noNode`));for(let t of[`direction`,`theme`]){let n=e[t];if(n&&!Ts[t].includes(n.toLowerCase()))return Error(z(`badAttribute`,t,n,Ts[t].join(`, `)))}let a=Number(e.depth||1);if(!Number.isInteger(a)||a<1||a>100)return Error(z(`badAttribute`,`depth`,e.depth,`1–100`));let o=e.direction.toLowerCase(),s={...n&&{namespace:n},...r&&{region:r},...i&&{column:i}};return{of:{...Cs(t)&&!n?{id:t}:{name:t},...s},up:o===`downstream`?0:a,down:o===`upstream`?0:a}}function ec(e){if(typeof e==`string`||typeof e==`number`)return``+e;let t=``;if(Array.isArray(e))for(let n=0,r;n<e.length;n++)(r=ec(e[n]))!==``&&(t+=(t&&` `)+r);else for(let n in e)e[n]&&(t+=(t&&` `)+n);return t}var tc={value:()=>{}};function nc(){for(var e=0,t=arguments.length,n={},r;e<t;++e){if(!(r=arguments[e]+``)||r in n||/[\s.]/.test(r))throw Error(`illegal type: `+r);n[r]=[]}return new rc(n)}function rc(e){this._=e}function ic(e,t){return e.trim().split(/^|\s+/).map(function(e){var n=``,r=e.indexOf(`.`);if(r>=0&&(n=e.slice(r+1),e=e.slice(0,r)),e&&!t.hasOwnProperty(e))throw Error(`unknown type: `+e);return{type:e,name:n}})}rc.prototype=nc.prototype={constructor:rc,on:function(e,t){var n=this._,r=ic(e+``,n),i,a=-1,o=r.length;if(arguments.length<2){for(;++a<o;)if((i=(e=r[a]).type)&&(i=ac(n[i],e.name)))return i}else{if(t!=null&&typeof t!=`function`)throw Error(`invalid callback: `+t);for(;++a<o;)if(i=(e=r[a]).type)n[i]=oc(n[i],e.name,t);else if(t==null)for(i in n)n[i]=oc(n[i],e.name,null);return this}},copy:function(){var e={},t=this._;for(var n in t)e[n]=t[n].slice();return new rc(e)},call:function(e,t){if((i=arguments.length-2)>0)for(var n=Array(i),r=0,i,a;r<i;++r)n[r]=arguments[r+2];if(!this._.hasOwnProperty(e))throw Error(`unknown type: `+e);for(a=this._[e],r=0,i=a.length;r<i;++r)a[r].value.apply(t,n)},apply:function(e,t,n){if(!this._.hasOwnProperty(e))throw Error(`unknown type: `+e);for(var r=this._[e],i=0,a=r.length;i<a;++i)r[i].value.apply(t,n)}};function ac(e,t){for(var n=0,r=e.length,i;n<r;++n)if((i=e[n]).name===t)return i.value}function oc(e,t,n){for(var r=0,i=e.length;r<i;++r)if(e[r].name===t){e[r]=tc,e=e.slice(0,r).concat(e.slice(r+1));break}return n!=null&&e.push({name:t,value:n}),e}var sc=`http://www.w3.org/1999/xhtml`,cc={svg:`http://www.w3.org/2000/svg`,xhtml:sc,xlink:`http://www.w3.org/1999/xlink`,xml:`http://www.w3.org/XML/1998/namespace`,xmlns:`http://www.w3.org/2000/xmlns/`};function lc(e){var t=e+=``,n=t.indexOf(`:`);return n>=0&&(t=e.slice(0,n))!==`xmlns`&&(e=e.slice(n+1)),cc.hasOwnProperty(t)?{space:cc[t],local:e}:e}function uc(e){return function(){var t=this.ownerDocument,n=this.namespaceURI;return n===sc&&t.documentElement.namespaceURI===sc?t.createElement(e):t.createElementNS(n,e)}}function dc(e){return function(){return this.ownerDocument.createElementNS(e.space,e.local)}}function fc(e){var t=lc(e);return(t.local?dc:uc)(t)}function pc(){}function mc(e){return e==null?pc:function(){return this.querySelector(e)}}function hc(){return[]}function gc(e){return e==null?hc:function(){return this.querySelectorAll(e)}}function _c(e){return function(){return this.matches(e)}}function vc(e){return function(t){return t.matches(e)}}var yc=Array.prototype.find;function bc(){return this.firstElementChild}var xc=Array.prototype.filter;function Sc(){return Array.from(this.children)}function Cc(e){return Array(e.length)}function wc(e,t){this.ownerDocument=e.ownerDocument,this.namespaceURI=e.namespaceURI,this._next=null,this._parent=e,this.__data__=t}wc.prototype={constructor:wc,appendChild:function(e){return this._parent.insertBefore(e,this._next)},insertBefore:function(e,t){return this._parent.insertBefore(e,t)},querySelector:function(e){return this._parent.querySelector(e)},querySelectorAll:function(e){return this._parent.querySelectorAll(e)}};function Tc(e,t,n,r,i,a){for(var o=0,s,c=t.length,l=a.length;o<l;++o)(s=t[o])?(s.__data__=a[o],r[o]=s):n[o]=new wc(e,a[o]);for(;o<c;++o)(s=t[o])&&(i[o]=s)}function Ec(e,t,n,r,i,a,o){var s,c,l=new Map,u=t.length,d=a.length,f=Array(u),p;for(s=0;s<u;++s)(c=t[s])&&(f[s]=p=o.call(c,c.__data__,s,t)+``,l.has(p)?i[s]=c:l.set(p,c));for(s=0;s<d;++s)p=o.call(e,a[s],s,a)+``,(c=l.get(p))?(r[s]=c,c.__data__=a[s],l.delete(p)):n[s]=new wc(e,a[s]);for(s=0;s<u;++s)(c=t[s])&&l.get(f[s])===c&&(i[s]=c)}function el(e){return e.__data__}function tl(e){return typeof e==`object`&&`length`in e?e:Array.from(e)}function nl(e,t){return e<t?-1:e>t?1:e>=t?0:NaN}function rl(e){return function(){this.removeAttribute(e)}}function il(e){return function(){this.removeAttributeNS(e.space,e.local)}}function al(e,t){return function(){this.setAttribute(e,t)}}function ol(e,t){return function(){this.setAttributeNS(e.space,e.local,t)}}function sl(e,t){return function(){var n=t.apply(this,arguments);n==null?this.removeAttribute(e):this.setAttribute(e,n)}}function cl(e,t){return function(){var n=t.apply(this,arguments);n==null?this.removeAttributeNS(e.space,e.local):this.setAttributeNS(e.space,e.local,n)}}function ll(e){return e.ownerDocument&&e.ownerDocument.defaultView||e.document&&e||e.defaultView}function ul(e){return function(){this.style.removeProperty(e)}}function dl(e,t,n){return function(){this.style.setProperty(e,t,n)}}function fl(e,t,n){return function(){var r=t.apply(this,arguments);r==null?this.style.removeProperty(e):this.style.setProperty(e,r,n)}}function pl(e,t){return e.style.getPropertyValue(t)||ll(e).getComputedStyle(e,null).getPropertyValue(t)}function ml(e){return function(){delete this[e]}}function hl(e,t){return function(){this[e]=t}}function gl(e,t){return function(){var n=t.apply(this,arguments);n==null?delete this[e]:this[e]=n}}function _l(e){return e.trim().split(/^|\s+/)}function vl(e){return e.classList||new yl(e)}function yl(e){this._node=e,this._names=_l(e.getAttribute(`class`)||``)}yl.prototype={add:function(e){this._names.indexOf(e)<0&&(this._names.push(e),this._node.setAttribute(`class`,this._names.join(` `)))},remove:function(e){var t=this._names.indexOf(e);t>=0&&(this._names.splice(t,1),this._node.setAttribute(`class`,this._names.join(` `)))},contains:function(e){return this._names.indexOf(e)>=0}};function bl(e,t){for(var n=vl(e),r=-1,i=t.length;++r<i;)n.add(t[r])}function xl(e,t){for(var n=vl(e),r=-1,i=t.length;++r<i;)n.remove(t[r])}function Sl(e){return function(){bl(this,e)}}function Cl(e){return function(){xl(this,e)}}function wl(e,t){return function(){(t.apply(this,arguments)?bl:xl)(this,e)}}function Tl(){this.textContent=``}function El(e){return function(){this.textContent=e}}function U(e){return function(){var t=e.apply(this,arguments);this.textContent=t??``}}function eu(){this.innerHTML=``}function tu(e){return function(){this.innerHTML=e}}function nu(e){return function(){var t=e.apply(this,arguments);this.innerHTML=t??``}}function ru(){this.nextSibling&&this.parentNode.appendChild(this)}function iu(){this.previousSibling&&this.parentNode.insertBefore(this,this.parentNode.firstChild)}function au(){return null}function ou(){var e=this.parentNode;e&&e.removeChild(this)}function su(){var e=this.cloneNode(!1),t=this.parentNode;return t?t.insertBefore(e,this.nextSibling):e}function cu(){var e=this.cloneNode(!0),t=this.parentNode;return t?t.insertBefore(e,this.nextSibling):e}function lu(e){return function(){var t=this.__on;if(t){for(var n=0,r=-1,i=t.length,a;n<i;++n)a=t[n],(!e.type||a.type===e.type)&&a.name===e.name?this.removeEventListener(a.type,a.listener,a.options):t[++r]=a;++r?t.length=r:delete this.__on}}}function uu(e,t,n){return function(){var r=this.__on,i,a=function(e){return function(t){e.call(this,t,this.__data__)}}(t);if(r){for(var o=0,s=r.length;o<s;++o)if((i=r[o]).type===e.type&&i.name===e.name){this.removeEventListener(i.type,i.listener,i.options),this.addEventListener(i.type,i.listener=a,i.options=n),i.value=t;return}}this.addEventListener(e.type,a,n),i={type:e.type,name:e.name,value:t,listener:a,options:n},r?r.push(i):this.__on=[i]}}function du(e,t,n){var r=ll(e),i=r.CustomEvent;typeof i==`function`?i=new i(t,n):(i=r.document.createEvent(`Event`),n?(i.initEvent(t,n.bubbles,n.cancelable),i.detail=n.detail):i.initEvent(t,!1,!1)),e.dispatchEvent(i)}function fu(e,t){return function(){return du(this,e,t)}}function pu(e,t){return function(){return du(this,e,t.apply(this,arguments))}}var mu=[null];function hu(e,t){this._groups=e,this._parents=t}function gu(){return new hu([[document.documentElement]],mu)}hu.prototype=gu.prototype={constructor:hu,select:function(e){typeof e!=`function`&&(e=mc(e));for(var t=this._groups,n=t.length,r=Array(n),i=0;i<n;++i)for(var a=t[i],o=a.length,s=r[i]=Array(o),c,l,u=0;u<o;++u)(c=a[u])&&(l=e.call(c,c.__data__,u,a))&&(`__data__`in c&&(l.__data__=c.__data__),s[u]=l);return new hu(r,this._parents)},selectAll:function(e){e=typeof e==`function`?function(e){return function(){var t=e.apply(this,arguments);return t==null?[]:Array.isArray(t)?t:Array.from(t)}}(e):gc(e);for(var t=this._groups,n=t.length,r=[],i=[],a=0;a<n;++a)for(var o=t[a],s=o.length,c,l=0;l<s;++l)(c=o[l])&&(r.push(e.call(c,c.__data__,l,o)),i.push(c));return new hu(r,i)},selectChild:function(e){return this.select(e==null?bc:function(e){return function(){return yc.call(this.children,e)}}(typeof e==`function`?e:vc(e)))},selectChildren:function(e){return this.selectAll(e==null?Sc:function(e){return function(){return xc.call(this.children,e)}}(typeof e==`function`?e:vc(e)))},filter:function(e){typeof e!=`function`&&(e=_c(e));for(var t=this._groups,n=t.length,r=Array(n),i=0;i<n;++i)for(var a=t[i],o=a.length,s=r[i]=[],c,l=0;l<o;++l)(c=a[l])&&e.call(c,c.__data__,l,a)&&s.push(c);return new hu(r,this._parents)},data:function(e,t){if(!arguments.length)return Array.from(this,el);var n=t?Ec:Tc,r=this._parents,i=this._groups;typeof e!=`function`&&(e=function(e){return function(){return e}}(e));for(var a=i.length,o=Array(a),s=Array(a),c=Array(a),l=0;l<a;++l){var u=r[l],d=i[l],f=d.length,p=tl(e.call(u,u&&u.__data__,l,r)),m=p.length,h=s[l]=Array(m),g=o[l]=Array(m);n(u,d,h,g,c[l]=Array(f),p,t);for(var _=0,v=0,y,b;_<m;++_)if(y=h[_]){for(_>=v&&(v=_+1);!(b=g[v])&&++v<m;);y._next=b||null}}return o=new hu(o,r),o._enter=s,o._exit=c,o},enter:function(){return new hu(this._enter||this._groups.map(Cc),this._parents)},exit:function(){return new hu(this._exit||this._groups.map(Cc),this._parents)},join:function(e,t,n){var r=this.enter(),i=this,a=this.exit();return typeof e==`function`?(r=e(r),r&&=r.selection()):r=r.append(e+``),t!=null&&(i=t(i),i&&=i.selection()),n==null?a.remove():n(a),r&&i?r.merge(i).order():i},merge:function(e){for(var t=e.selection?e.selection():e,n=this._groups,r=t._groups,i=n.length,a=r.length,o=Math.min(i,a),s=Array(i),c=0;c<o;++c)for(var l=n[c],u=r[c],d=l.length,f=s[c]=Array(d),p,m=0;m<d;++m)(p=l[m]||u[m])&&(f[m]=p);for(;c<i;++c)s[c]=n[c];return new hu(s,this._parents)},selection:function(){return this},order:function(){for(var e=this._groups,t=-1,n=e.length;++t<n;)for(var r=e[t],i=r.length-1,a=r[i],o;--i>=0;)(o=r[i])&&(a&&o.compareDocumentPosition(a)^4&&a.parentNode.insertBefore(o,a),a=o);return this},sort:function(e){e||=nl;function t(t,n){return t&&n?e(t.__data__,n.__data__):!t-!n}for(var n=this._groups,r=n.length,i=Array(r),a=0;a<r;++a){for(var o=n[a],s=o.length,c=i[a]=Array(s),l,u=0;u<s;++u)(l=o[u])&&(c[u]=l);c.sort(t)}return new hu(i,this._parents).order()},call:function(){var e=arguments[0];return arguments[0]=this,e.apply(null,arguments),this},nodes:function(){return Array.from(this)},node:function(){for(var e=this._groups,t=0,n=e.length;t<n;++t)for(var r=e[t],i=0,a=r.length;i<a;++i){var o=r[i];if(o)return o}return null},size:function(){let e=0;for(let t of this)++e;return e},empty:function(){return!this.node()},each:function(e){for(var t=this._groups,n=0,r=t.length;n<r;++n)for(var i=t[n],a=0,o=i.length,s;a<o;++a)(s=i[a])&&e.call(s,s.__data__,a,i);return this},attr:function(e,t){var n=lc(e);if(arguments.length<2){var r=this.node();return n.local?r.getAttributeNS(n.space,n.local):r.getAttribute(n)}return this.each((t==null?n.local?il:rl:typeof t==`function`?n.local?cl:sl:n.local?ol:al)(n,t))},style:function(e,t,n){return arguments.length>1?this.each((t==null?ul:typeof t==`function`?fl:dl)(e,t,n??``)):pl(this.node(),e)},property:function(e,t){return arguments.length>1?this.each((t==null?ml:typeof t==`function`?gl:hl)(e,t)):this.node()[e]},classed:function(e,t){var n=_l(e+``);if(arguments.length<2){for(var r=vl(this.node()),i=-1,a=n.length;++i<a;)if(!r.contains(n[i]))return!1;return!0}return this.each((typeof t==`function`?wl:t?Sl:Cl)(n,t))},text:function(e){return arguments.length?this.each(e==null?Tl:(typeof e==`function`?U:El)(e)):this.node().textContent},html:function(e){return arguments.length?this.each(e==null?eu:(typeof e==`function`?nu:tu)(e)):this.node().innerHTML},raise:function(){return this.each(ru)},lower:function(){return this.each(iu)},append:function(e){var t=typeof e==`function`?e:fc(e);return this.select(function(){return this.appendChild(t.apply(this,arguments))})},insert:function(e,t){var n=typeof e==`function`?e:fc(e),r=t==null?au:typeof t==`function`?t:mc(t);return this.select(function(){return this.insertBefore(n.apply(this,arguments),r.apply(this,arguments)||null)})},remove:function(){return this.each(ou)},clone:function(e){return this.select(e?cu:su)},datum:function(e){return arguments.length?this.property(`__data__`,e):this.node().__data__},on:function(e,t,n){var r=(e+``).trim().split(/^|\s+/).map(function(e){var t=``,n=e.indexOf(`.`);return n>=0&&(t=e.slice(n+1),e=e.slice(0,n)),{type:e,name:t}}),i,a=r.length,o;if(arguments.length<2){var s=this.node().__on;if(s){for(var c=0,l=s.length,u;c<l;++c)for(i=0,u=s[c];i<a;++i)if((o=r[i]).type===u.type&&o.name===u.name)return u.value}}else{for(s=t?uu:lu,i=0;i<a;++i)this.each(s(r[i],t,n));return this}},dispatch:function(e,t){return this.each((typeof t==`function`?pu:fu)(e,t))},[Symbol.iterator]:function*(){for(var e=this._groups,t=0,n=e.length;t<n;++t)for(var r=e[t],i=0,a=r.length,o;i<a;++i)(o=r[i])&&(yield o)}};function _u(e){return typeof e==`string`?new hu([[document.querySelector(e)]],[document.documentElement]):new hu([[e]],mu)}var vu=0;function yu(){this._=`@`+(++vu).toString(36)}yu.prototype=function(){return new yu}.prototype={constructor:yu,get:function(e){for(var t=this._;!(t in e);)if(!(e=e.parentNode))return;return e[t]},set:function(e,t){return e[this._]=t},remove:function(e){return this._ in e&&delete e[this._]},toString:function(){return this._}};function bu(e){let t;for(;t=e.sourceEvent;)e=t;return e}function xu(e,t){if(e=bu(e),t===void 0&&(t=e.currentTarget),t){var n=t.ownerSVGElement||t;if(n.createSVGPoint){var r=n.createSVGPoint();return r.x=e.clientX,r.y=e.clientY,r=r.matrixTransform(t.getScreenCTM().inverse()),[r.x,r.y]}if(t.getBoundingClientRect){var i=t.getBoundingClientRect();return[e.clientX-i.left-t.clientLeft,e.clientY-i.top-t.clientTop]}}return[e.pageX,e.pageY]}var Su={passive:!1},Cu={capture:!0,passive:!1};function wu(e){e.stopImmediatePropagation()}function Tu(e){e.preventDefault(),e.stopImmediatePropagation()}function Eu(e){var t=e.document.documentElement,n=_u(e).on(`dragstart.drag`,Tu,Cu);`onselectstart`in t?n.on(`selectstart.drag`,Tu,Cu):(t.__noselect=t.style.MozUserSelect,t.style.MozUserSelect=`none`)}function ed(e,t){var n=e.document.documentElement,r=_u(e).on(`dragstart.drag`,null);t&&(r.on(`click.drag`,Tu,Cu),setTimeout(function(){r.on(`click.drag`,null)},0)),`onselectstart`in n?r.on(`selectstart.drag`,null):(n.style.MozUserSelect=n.__noselect,delete n.__noselect)}var td=e=>()=>e;function nd(e,{sourceEvent:t,subject:n,target:r,identifier:i,active:a,x:o,y:s,dx:c,dy:l,dispatch:u}){Object.defineProperties(this,{type:{value:e,enumerable:!0,configurable:!0},sourceEvent:{value:t,enumerable:!0,configurable:!0},subject:{value:n,enumerable:!0,configurable:!0},target:{value:r,enumerable:!0,configurable:!0},identifier:{value:i,enumerable:!0,configurable:!0},active:{value:a,enumerable:!0,configurable:!0},x:{value:o,enumerable:!0,configurable:!0},y:{value:s,enumerable:!0,configurable:!0},dx:{value:c,enumerable:!0,configurable:!0},dy:{value:l,enumerable:!0,configurable:!0},_:{value:u}})}nd.prototype.on=function(){var e=this._.on.apply(this._,arguments);return e===this._?this:e};function rd(e){return!e.ctrlKey&&!e.button}function id(){return this.parentNode}function ad(e,t){return t??{x:e.x,y:e.y}}function od(){return navigator.maxTouchPoints||`ontouchstart`in this}function sd(){var e=rd,t=id,n=ad,r=od,i={},a=nc(`start`,`drag`,`end`),o=0,s,c,l,u,d=0;function f(e){e.on(`mousedown.drag`,p).filter(r).on(`touchstart.drag`,g).on(`touchmove.drag`,_,Su).on(`touchend.drag touchcancel.drag`,v).style(`touch-action`,`none`).style(`-webkit-tap-highlight-color`,`rgba(0,0,0,0)`)}function p(n,r){if(!u&&e.call(this,n,r)){var i=y(this,t.call(this,n,r),n,r,`mouse`);i&&(_u(n.view).on(`mousemove.drag`,m,Cu).on(`mouseup.drag`,h,Cu),Eu(n.view),wu(n),l=!1,s=n.clientX,c=n.clientY,i(`start`,n))}}function m(e){if(Tu(e),!l){var t=e.clientX-s,n=e.clientY-c;l=t*t+n*n>d}i.mouse(`drag`,e)}function h(e){_u(e.view).on(`mousemove.drag mouseup.drag`,null),ed(e.view,l),Tu(e),i.mouse(`end`,e)}function g(n,r){if(e.call(this,n,r))for(var i=n.changedTouches,a=t.call(this,n,r),o=i.length,s=0,c;s<o;++s)(c=y(this,a,n,r,i[s].identifier,i[s]))&&(wu(n),c(`start`,n,i[s]))}function _(e){for(var t=e.changedTouches,n=t.length,r=0,a;r<n;++r)(a=i[t[r].identifier])&&(Tu(e),a(`drag`,e,t[r]))}function v(e){var t=e.changedTouches,n=t.length,r,a;for(u&&clearTimeout(u),u=setTimeout(function(){u=null},500),r=0;r<n;++r)(a=i[t[r].identifier])&&(wu(e),a(`end`,e,t[r]))}function y(e,t,r,s,c,l){var u=a.copy(),d=xu(l||r,t),p,m,h;if((h=n.call(e,new nd(`beforestart`,{sourceEvent:r,target:f,identifier:c,active:o,x:d[0],y:d[1],dx:0,dy:0,dispatch:u}),s))!=null)return p=h.x-d[0]||0,m=h.y-d[1]||0,function n(r,a,l){var g=d,_;switch(r){case`start`:i[c]=n,_=o++;break;case`end`:delete i[c],--o;case`drag`:d=xu(l||a,t),_=o}u.call(r,e,new nd(r,{sourceEvent:a,subject:h,target:f,identifier:c,active:_,x:d[0]+p,y:d[1]+m,dx:d[0]-g[0],dy:d[1]-g[1],dispatch:u}),s)}}return f.filter=function(t){return arguments.length?(e=typeof t==`function`?t:td(!!t),f):e},f.container=function(e){return arguments.length?(t=typeof e==`function`?e:td(e),f):t},f.subject=function(e){return arguments.length?(n=typeof e==`function`?e:td(e),f):n},f.touchable=function(e){return arguments.length?(r=typeof e==`function`?e:td(!!e),f):r},f.on=function(){var e=a.on.apply(a,arguments);return e===a?f:e},f.clickDistance=function(e){return arguments.length?(d=(e=+e)*e,f):Math.sqrt(d)},f}function cd(e,t,n){e.prototype=t.prototype=n,n.constructor=e}function ld(e,t){var n=Object.create(e.prototype);for(var r in t)n[r]=t[r];return n}function ud(){}var dd=.7,fd=1/dd,pd=`\\s*([+-]?\\d+)\\s*`,md=`\\s*([+-]?(?:\\d*\\.)?\\d+(?:[eE][+-]?\\d+)?)\\s*`,hd=`\\s*([+-]?(?:\\d*\\.)?\\d+(?:[eE][+-]?\\d+)?)%\\s*`,gd=/^#([0-9a-f]{3,8})$/,_d=RegExp(`^rgb\\(${pd},${pd},${pd}\\)$`),vd=RegExp(`^rgb\\(${hd},${hd},${hd}\\)$`),yd=RegExp(`^rgba\\(${pd},${pd},${pd},${md}\\)$`),bd=RegExp(`^rgba\\(${hd},${hd},${hd},${md}\\)$`),xd=RegExp(`^hsl\\(${md},${hd},${hd}\\)$`),Sd=RegExp(`^hsla\\(${md},${hd},${hd},${md}\\)$`),Cd={aliceblue:0xf0f8ff,antiquewhite:0xfaebd7,aqua:65535,aquamarine:8388564,azure:0xf0ffff,beige:0xf5f5dc,bisque:0xffe4c4,black:0,blanchedalmond:0xffebcd,blue:255,blueviolet:9055202,brown:0xa52a2a,burlywood:0xdeb887,cadetblue:6266528,chartreuse:8388352,chocolate:0xd2691e,coral:0xff7f50,cornflowerblue:6591981,cornsilk:0xfff8dc,crimson:0xdc143c,cyan:65535,darkblue:139,darkcyan:35723,darkgoldenrod:0xb8860b,darkgray:0xa9a9a9,darkgreen:25600,darkgrey:0xa9a9a9,darkkhaki:0xbdb76b,darkmagenta:9109643,darkolivegreen:5597999,darkorange:0xff8c00,darkorchid:0x9932cc,darkred:9109504,darksalmon:0xe9967a,darkseagreen:9419919,darkslateblue:4734347,darkslategray:3100495,darkslategrey:3100495,darkturquoise:52945,darkviolet:9699539,deeppink:0xff1493,deepskyblue:49151,dimgray:6908265,dimgrey:6908265,dodgerblue:2003199,firebrick:0xb22222,floralwhite:0xfffaf0,forestgreen:2263842,fuchsia:0xff00ff,gainsboro:0xdcdcdc,ghostwhite:0xf8f8ff,gold:0xffd700,goldenrod:0xdaa520,gray:8421504,green:32768,greenyellow:0xadff2f,grey:8421504,honeydew:0xf0fff0,hotpink:0xff69b4,indianred:0xcd5c5c,indigo:4915330,ivory:0xfffff0,khaki:0xf0e68c,lavender:0xe6e6fa,lavenderblush:0xfff0f5,lawngreen:8190976,lemonchiffon:0xfffacd,lightblue:0xadd8e6,lightcoral:0xf08080,lightcyan:0xe0ffff,lightgoldenrodyellow:0xfafad2,lightgray:0xd3d3d3,lightgreen:9498256,lightgrey:0xd3d3d3,lightpink:0xffb6c1,lightsalmon:0xffa07a,lightseagreen:2142890,lightskyblue:8900346,lightslategray:7833753,lightslategrey:7833753,lightsteelblue:0xb0c4de,lightyellow:0xffffe0,lime:65280,limegreen:3329330,linen:0xfaf0e6,magenta:0xff00ff,maroon:8388608,mediumaquamarine:6737322,mediumblue:205,mediumorchid:0xba55d3,mediumpurple:9662683,mediumseagreen:3978097,mediumslateblue:8087790,mediumspringgreen:64154,mediumturquoise:4772300,mediumvioletred:0xc71585,midnightblue:1644912,mintcream:0xf5fffa,mistyrose:0xffe4e1,moccasin:0xffe4b5,navajowhite:0xffdead,navy:128,oldlace:0xfdf5e6,olive:8421376,olivedrab:7048739,orange:0xffa500,orangered:0xff4500,orchid:0xda70d6,palegoldenrod:0xeee8aa,palegreen:0x98fb98,paleturquoise:0xafeeee,palevioletred:0xdb7093,papayawhip:0xffefd5,peachpuff:0xffdab9,peru:0xcd853f,pink:0xffc0cb,plum:0xdda0dd,powderblue:0xb0e0e6,purple:8388736,rebeccapurple:6697881,red:0xff0000,rosybrown:0xbc8f8f,royalblue:4286945,saddlebrown:9127187,salmon:0xfa8072,sandybrown:0xf4a460,seagreen:3050327,seashell:0xfff5ee,sienna:0xa0522d,silver:0xc0c0c0,skyblue:8900331,slateblue:6970061,slategray:7372944,slategrey:7372944,snow:0xfffafa,springgreen:65407,steelblue:4620980,tan:0xd2b48c,teal:32896,thistle:0xd8bfd8,tomato:0xff6347,turquoise:4251856,violet:0xee82ee,wheat:0xf5deb3,white:0xffffff,whitesmoke:0xf5f5f5,yellow:0xffff00,yellowgreen:0x9acd32};cd(ud,Ed,{copy(e){return Object.assign(new this.constructor,this,e)},displayable(){return this.rgb().displayable()},hex:wd,formatHex:wd,formatHex8:function(){return this.rgb().formatHex8()},formatHsl:function(){return ff(this).formatHsl()},formatRgb:Td,toString:Td});function wd(){return this.rgb().formatHex()}function Td(){return this.rgb().formatRgb()}function Ed(e){var t,n;return e=(e+``).trim().toLowerCase(),(t=gd.exec(e))?(n=t[1].length,t=parseInt(t[1],16),n===6?ef(t):n===3?new af(t>>8&15|t>>4&240,t>>4&15|t&240,(t&15)<<4|t&15,1):n===8?tf(t>>24&255,t>>16&255,t>>8&255,(t&255)/255):n===4?tf(t>>12&15|t>>8&240,t>>8&15|t>>4&240,t>>4&15|t&240,((t&15)<<4|t&15)/255):null):(t=_d.exec(e))?new af(t[1],t[2],t[3],1):(t=vd.exec(e))?new af(t[1]*255/100,t[2]*255/100,t[3]*255/100,1):(t=yd.exec(e))?tf(t[1],t[2],t[3],t[4]):(t=bd.exec(e))?tf(t[1]*255/100,t[2]*255/100,t[3]*255/100,t[4]):(t=xd.exec(e))?df(t[1],t[2]/100,t[3]/100,1):(t=Sd.exec(e))?df(t[1],t[2]/100,t[3]/100,t[4]):Cd.hasOwnProperty(e)?ef(Cd[e]):e===`transparent`?new af(NaN,NaN,NaN,0):null}function ef(e){return new af(e>>16&255,e>>8&255,e&255,1)}function tf(e,t,n,r){return r<=0&&(e=t=n=NaN),new af(e,t,n,r)}function nf(e){return e instanceof ud||(e=Ed(e)),e?(e=e.rgb(),new af(e.r,e.g,e.b,e.opacity)):new af}function rf(e,t,n,r){return arguments.length===1?nf(e):new af(e,t,n,r??1)}function af(e,t,n,r){this.r=+e,this.g=+t,this.b=+n,this.opacity=+r}cd(af,rf,ld(ud,{brighter(e){return e=e==null?fd:fd**+e,new af(this.r*e,this.g*e,this.b*e,this.opacity)},darker(e){return e=e==null?dd:dd**+e,new af(this.r*e,this.g*e,this.b*e,this.opacity)},rgb(){return this},clamp(){return new af(lf(this.r),lf(this.g),lf(this.b),cf(this.opacity))},displayable(){return-.5<=this.r&&this.r<255.5&&-.5<=this.g&&this.g<255.5&&-.5<=this.b&&this.b<255.5&&0<=this.opacity&&this.opacity<=1},hex:of,formatHex:of,formatHex8:function(){return`#${uf(this.r)}${uf(this.g)}${uf(this.b)}${uf((isNaN(this.opacity)?1:this.opacity)*255)}`},formatRgb:sf,toString:sf}));function of(){return`#${uf(this.r)}${uf(this.g)}${uf(this.b)}`}function sf(){let e=cf(this.opacity);return`${e===1?`rgb(`:`rgba(`}${lf(this.r)}, ${lf(this.g)}, ${lf(this.b)}${e===1?`)`:`, ${e})`}`}function cf(e){return isNaN(e)?1:Math.max(0,Math.min(1,e))}function lf(e){return Math.max(0,Math.min(255,Math.round(e)||0))}function uf(e){return((e=lf(e))<16?`0`:``)+e.toString(16)}function df(e,t,n,r){return r<=0?e=t=n=NaN:n<=0||n>=1?e=t=NaN:t<=0&&(e=NaN),new pf(e,t,n,r)}function ff(e){if(e instanceof pf)return new pf(e.h,e.s,e.l,e.opacity);if(e instanceof ud||(e=Ed(e)),!e)return new pf;if(e instanceof pf)return e;e=e.rgb();var t=e.r/255,n=e.g/255,r=e.b/255,i=Math.min(t,n,r),a=Math.max(t,n,r),o=NaN,s=a-i,c=(a+i)/2;return s?(o=t===a?(n-r)/s+(n<r)*6:n===a?(r-t)/s+2:(t-n)/s+4,s/=c<.5?a+i:2-a-i,o*=60):s=c>0&&c<1?0:o,new pf(o,s,c,e.opacity)}function pf(e,t,n,r){this.h=+e,this.s=+t,this.l=+n,this.opacity=+r}cd(pf,function(e,t,n,r){return arguments.length===1?ff(e):new pf(e,t,n,r??1)},ld(ud,{brighter(e){return e=e==null?fd:fd**+e,new pf(this.h,this.s,this.l*e,this.opacity)},darker(e){return e=e==null?dd:dd**+e,new pf(this.h,this.s,this.l*e,this.opacity)},rgb(){var e=this.h%360+(this.h<0)*360,t=isNaN(e)||isNaN(this.s)?0:this.s,n=this.l,r=n+(n<.5?n:1-n)*t,i=2*n-r;return new af(gf(e>=240?e-240:e+120,i,r),gf(e,i,r),gf(e<120?e+240:e-120,i,r),this.opacity)},clamp(){return new pf(mf(this.h),hf(this.s),hf(this.l),cf(this.opacity))},displayable(){return(0<=this.s&&this.s<=1||isNaN(this.s))&&0<=this.l&&this.l<=1&&0<=this.opacity&&this.opacity<=1},formatHsl(){let e=cf(this.opacity);return`${e===1?`hsl(`:`hsla(`}${mf(this.h)}, ${hf(this.s)*100}%, ${hf(this.l)*100}%${e===1?`)`:`, ${e})`}`}}));function mf(e){return(e=(e||0)%360)<0?e+360:e}function hf(e){return Math.max(0,Math.min(1,e||0))}function gf(e,t,n){return(e<60?t+(n-t)*e/60:e<180?n:e<240?t+(n-t)*(240-e)/60:t)*255}var _f=Math.PI/180,vf=180/Math.PI,yf=18,bf=.96422,xf=1,Sf=.82521,Cf=4/29,wf=6/29,Tf=3*wf*wf,Ef=wf*wf*wf;function ep(e){if(e instanceof tp)return new tp(e.l,e.a,e.b,e.opacity);if(e instanceof sp)return cp(e);e instanceof af||(e=nf(e));var t=ap(e.r),n=ap(e.g),r=ap(e.b),i=np((.2225045*t+.7168786*n+.0606169*r)/xf),a,o;return t===n&&n===r?a=o=i:(a=np((.4360747*t+.3850649*n+.1430804*r)/bf),o=np((.0139322*t+.0971045*n+.7141733*r)/Sf)),new tp(116*i-16,500*(a-i),200*(i-o),e.opacity)}function tp(e,t,n,r){this.l=+e,this.a=+t,this.b=+n,this.opacity=+r}cd(tp,function(e,t,n,r){return arguments.length===1?ep(e):new tp(e,t,n,r??1)},ld(ud,{brighter(e){return new tp(this.l+yf*(e??1),this.a,this.b,this.opacity)},darker(e){return new tp(this.l-yf*(e??1),this.a,this.b,this.opacity)},rgb(){var e=(this.l+16)/116,t=isNaN(this.a)?e:e+this.a/500,n=isNaN(this.b)?e:e-this.b/200;return t=bf*rp(t),e=xf*rp(e),n=Sf*rp(n),new af(ip(3.1338561*t-1.6168667*e-.4906146*n),ip(-.9787684*t+1.9161415*e+.033454*n),ip(.0719453*t-.2289914*e+1.4052427*n),this.opacity)}}));function np(e){return e>Ef?e**(1/3):e/Tf+Cf}function rp(e){return e>wf?e*e*e:Tf*(e-Cf)}function ip(e){return 255*(e<=.0031308?12.92*e:1.055*e**(1/2.4)-.055)}function ap(e){return(e/=255)<=.04045?e/12.92:((e+.055)/1.055)**2.4}function op(e){if(e instanceof sp)return new sp(e.h,e.c,e.l,e.opacity);if(e instanceof tp||(e=ep(e)),e.a===0&&e.b===0)return new sp(NaN,0<e.l&&e.l<100?0:NaN,e.l,e.opacity);var t=Math.atan2(e.b,e.a)*vf;return new sp(t<0?t+360:t,Math.sqrt(e.a*e.a+e.b*e.b),e.l,e.opacity)}function sp(e,t,n,r){this.h=+e,this.c=+t,this.l=+n,this.opacity=+r}function cp(e){if(isNaN(e.h))return new tp(e.l,0,0,e.opacity);var t=e.h*_f;return new tp(e.l,Math.cos(t)*e.c,Math.sin(t)*e.c,e.opacity)}cd(sp,function(e,t,n,r){return arguments.length===1?op(e):new sp(e,t,n,r??1)},ld(ud,{brighter(e){return new sp(this.h,this.c,this.l+yf*(e??1),this.opacity)},darker(e){return new sp(this.h,this.c,this.l-yf*(e??1),this.opacity)},rgb(){return cp(this).rgb()}}));var lp=-.14861,W=1.78277,G=-.29227,up=-.90649,dp=1.97294,fp=dp*up,pp=dp*W,mp=W*G-up*lp;function hp(e){if(e instanceof _p)return new _p(e.h,e.s,e.l,e.opacity);e instanceof af||(e=nf(e));var t=e.r/255,n=e.g/255,r=e.b/255,i=(mp*r+fp*t-pp*n)/(mp+fp-pp),a=r-i,o=(dp*(n-i)-G*a)/up,s=Math.sqrt(o*o+a*a)/(dp*i*(1-i)),c=s?Math.atan2(o,a)*vf-120:NaN;return new _p(c<0?c+360:c,s,i,e.opacity)}function gp(e,t,n,r){return arguments.length===1?hp(e):new _p(e,t,n,r??1)}function _p(e,t,n,r){this.h=+e,this.s=+t,this.l=+n,this.opacity=+r}cd(_p,gp,ld(ud,{brighter(e){return e=e==null?fd:fd**+e,new _p(this.h,this.s,this.l*e,this.opacity)},darker(e){return e=e==null?dd:dd**+e,new _p(this.h,this.s,this.l*e,this.opacity)},rgb(){var e=isNaN(this.h)?0:(this.h+120)*_f,t=+this.l,n=isNaN(this.s)?0:this.s*t*(1-t),r=Math.cos(e),i=Math.sin(e);return new af(255*(t+n*(lp*r+W*i)),255*(t+n*(G*r+up*i)),255*(t+dp*r*n),this.opacity)}}));var vp=e=>()=>e;function yp(e,t){return function(n){return e+n*t}}function bp(e){return(e=+e)==1?xp:function(t,n){return n-t?function(e,t,n){return e**=+n,t=t**+n-e,n=1/n,function(r){return(e+r*t)**+n}}(t,n,e):vp(isNaN(t)?n:t)}}function xp(e,t){var n=t-e;return n?yp(e,n):vp(isNaN(e)?t:e)}var Sp=(function e(t){var n=bp(t);function r(e,t){var r=n((e=rf(e)).r,(t=rf(t)).r),i=n(e.g,t.g),a=n(e.b,t.b),o=xp(e.opacity,t.opacity);return function(t){return e.r=r(t),e.g=i(t),e.b=a(t),e.opacity=o(t),e+``}}return r.gamma=e,r})(1);function Cp(e,t){t||=[];var n=e?Math.min(t.length,e.length):0,r=t.slice(),i;return function(a){for(i=0;i<n;++i)r[i]=e[i]*(1-a)+t[i]*a;return r}}function wp(e,t){for(var n=t?t.length:0,r=e?Math.min(n,e.length):0,i=Array(r),a=Array(n),o=0;o<r;++o)i[o]=im(e[o],t[o]);for(;o<n;++o)a[o]=t[o];return function(e){for(o=0;o<r;++o)a[o]=i[o](e);return a}}function Tp(e,t){var n=new Date;return e=+e,t=+t,function(r){return n.setTime(e*(1-r)+t*r),n}}function Ep(e,t){return e=+e,t=+t,function(n){return e*(1-n)+t*n}}function em(e,t){var n={},r={},i;for(i in typeof e==`object`&&e||(e={}),typeof t==`object`&&t||(t={}),t)i in e?n[i]=im(e[i],t[i]):r[i]=t[i];return function(e){for(i in n)r[i]=n[i](e);return r}}var tm=/[-+]?(?:\d+\.?\d*|\.?\d+)(?:[eE][-+]?\d+)?/g,nm=new RegExp(tm.source,`g`);function rm(e,t){var n=tm.lastIndex=nm.lastIndex=0,r,i,a,o=-1,s=[],c=[];for(e+=``,t+=``;(r=tm.exec(e))&&(i=nm.exec(t));)(a=i.index)>n&&(a=t.slice(n,a),s[o]?s[o]+=a:s[++o]=a),(r=r[0])===(i=i[0])?s[o]?s[o]+=i:s[++o]=i:(s[++o]=null,c.push({i:o,x:Ep(r,i)})),n=nm.lastIndex;return n<t.length&&(a=t.slice(n),s[o]?s[o]+=a:s[++o]=a),s.length<2?c[0]?function(e){return function(t){return e(t)+``}}(c[0].x):function(e){return function(){return e}}(t):(t=c.length,function(e){for(var n=0,r;n<t;++n)s[(r=c[n]).i]=r.x(e);return s.join(``)})}function im(e,t){var n,r=typeof t,i;return t==null||r===`boolean`?vp(t):(r===`number`?Ep:r===`string`?(i=Ed(t))?(t=i,Sp):rm:t instanceof Ed?Sp:t instanceof Date?Tp:(n=t,ArrayBuffer.isView(n)&&!(n instanceof DataView)?Cp:Array.isArray(t)?wp:typeof t.valueOf!=`function`&&typeof t.toString!=`function`||isNaN(t)?em:Ep))(e,t)}var am=180/Math.PI,om={translateX:0,translateY:0,rotate:0,skewX:0,scaleX:1,scaleY:1};function sm(e,t,n,r,i,a){var o,s,c;return(o=Math.sqrt(e*e+t*t))&&(e/=o,t/=o),(c=e*n+t*r)&&(n-=e*c,r-=t*c),(s=Math.sqrt(n*n+r*r))&&(n/=s,r/=s,c/=s),e*r<t*n&&(e=-e,t=-t,c=-c,o=-o),{translateX:i,translateY:a,rotate:Math.atan2(t,e)*am,skewX:Math.atan(c)*am,scaleX:o,scaleY:s}}var cm;function lm(e,t,n,r){function i(e){return e.length?e.pop()+` `:``}function a(e,r,i,a,o,s){if(e!==i||r!==a){var c=o.push(`translate(`,null,t,null,n);s.push({i:c-4,x:Ep(e,i)},{i:c-2,x:Ep(r,a)})}else(i||a)&&o.push(`translate(`+i+t+a+n)}function o(e,t,n,a){e===t?t&&n.push(i(n)+`rotate(`+t+r):(e-t>180?t+=360:t-e>180&&(e+=360),a.push({i:n.push(i(n)+`rotate(`,null,r)-2,x:Ep(e,t)}))}function s(e,t,n,a){e===t?t&&n.push(i(n)+`skewX(`+t+r):a.push({i:n.push(i(n)+`skewX(`,null,r)-2,x:Ep(e,t)})}function c(e,t,n,r,a,o){if(e!==n||t!==r){var s=a.push(i(a)+`scale(`,null,`,`,null,`)`);o.push({i:s-4,x:Ep(e,n)},{i:s-2,x:Ep(t,r)})}else(n!==1||r!==1)&&a.push(i(a)+`scale(`+n+`,`+r+`)`)}return function(t,n){var r=[],i=[];return t=e(t),n=e(n),a(t.translateX,t.translateY,n.translateX,n.translateY,r,i),o(t.rotate,n.rotate,r,i),s(t.skewX,n.skewX,r,i),c(t.scaleX,t.scaleY,n.scaleX,n.scaleY,r,i),t=n=null,function(e){for(var t=-1,n=i.length,a;++t<n;)r[(a=i[t]).i]=a.x(e);return r.join(``)}}}var um=lm(function(e){let t=new(typeof DOMMatrix==`function`?DOMMatrix:WebKitCSSMatrix)(e+``);return t.isIdentity?om:sm(t.a,t.b,t.c,t.d,t.e,t.f)},`px, `,`px)`,`deg)`),dm=lm(function(e){return e==null||((cm||=document.createElementNS(`http://www.w3.org/2000/svg`,`g`)).setAttribute(`transform`,e),!(e=cm.transform.baseVal.consolidate()))?om:(e=e.matrix,sm(e.a,e.b,e.c,e.d,e.e,e.f))},`, `,`)`,`)`),fm=1e-12;function pm(e){return((e=Math.exp(e))+1/e)/2}var mm=(function e(t,n,r){function i(e,i){var a=e[0],o=e[1],s=e[2],c=i[0],l=i[1],u=i[2],d=c-a,f=l-o,p=d*d+f*f,m,h;if(p<fm)h=Math.log(u/s)/t,m=function(e){return[a+e*d,o+e*f,s*Math.exp(t*e*h)]};else{var g=Math.sqrt(p),_=(u*u-s*s+r*p)/(2*s*n*g),v=(u*u-s*s-r*p)/(2*u*n*g),y=Math.log(Math.sqrt(_*_+1)-_);h=(Math.log(Math.sqrt(v*v+1)-v)-y)/t,m=function(e){var r=e*h,i=pm(y),c=s/(n*g)*(i*function(e){return((e=Math.exp(2*e))-1)/(e+1)}(t*r+y)-function(e){return((e=Math.exp(e))-1/e)/2}(y));return[a+c*d,o+c*f,s*i/pm(t*r+y)]}}return m.duration=Math.abs(h)*1e3*t/Math.SQRT2,m}return i.rho=function(t){var n=Math.max(.001,+t),r=n*n;return e(n,r,r*r)},i})(Math.SQRT2,2,4);function hm(e){return(function t(n){n=+n;function r(t,r){var i=e((t=gp(t)).h,(r=gp(r)).h),a=xp(t.s,r.s),o=xp(t.l,r.l),s=xp(t.opacity,r.opacity);return function(e){return t.h=i(e),t.s=a(e),t.l=o(e**+n),t.opacity=s(e),t+``}}return r.gamma=t,r})(1)}hm(function(e,t){var n=t-e;return n?yp(e,n>180||n<-180?n-360*Math.round(n/360):n):vp(isNaN(e)?t:e)}),hm(xp);var gm=0,_m=0,vm=0,ym=1e3,bm,xm,Sm=0,Cm=0,wm=0,Tm=typeof performance==`object`&&performance.now?performance:Date,Em=typeof window==`object`&&window.requestAnimationFrame?window.requestAnimationFrame.bind(window):function(e){setTimeout(e,17)};function eh(){return Cm||=(Em(th),Tm.now()+wm)}function th(){Cm=0}function nh(){this._call=this._time=this._next=null}nh.prototype=rh.prototype={constructor:nh,restart:function(e,t,n){if(typeof e!=`function`)throw TypeError(`callback is not a function`);n=(n==null?eh():+n)+(t==null?0:+t),!this._next&&xm!==this&&(xm?xm._next=this:bm=this,xm=this),this._call=e,this._time=n,ch()},stop:function(){this._call&&(this._call=null,this._time=1/0,ch())}};function rh(e,t,n){var r=new nh;return r.restart(e,t,n),r}function ih(){eh(),++gm;for(var e=bm,t;e;)(t=Cm-e._time)>=0&&e._call.call(void 0,t),e=e._next;--gm}function ah(){Cm=(Sm=Tm.now())+wm,gm=_m=0;try{ih()}finally{gm=0,sh(),Cm=0}}function oh(){var e=Tm.now(),t=e-Sm;t>ym&&(wm-=t,Sm=e)}function sh(){for(var e,t=bm,n,r=1/0;t;)t._call?(r>t._time&&(r=t._time),e=t,t=t._next):(n=t._next,t._next=null,t=e?e._next=n:bm=n);xm=e,ch(r)}function ch(e){gm||(_m&&=clearTimeout(_m),e-Cm>24?(e<1/0&&(_m=setTimeout(ah,Math.ceil(e-Tm.now()-wm)+1)),vm&&=clearInterval(vm)):(vm||=(Sm=Tm.now(),setInterval(oh,ym)),gm=1,Em(ah)))}function lh(e,t,n){var r=new nh;return t=t==null?0:+t,r.restart(n=>{r.stop(),e(n+t)},t,n),r}(function e(t){t=+t;function n(e){return e**+t}return n.exponent=e,n})(3),(function e(t){t=+t;function n(e){return 1-(1-e)**t}return n.exponent=e,n})(3),(function e(t){t=+t;function n(e){return((e*=2)<=1?e**+t:2-(2-e)**t)/2}return n.exponent=e,n})(3);function uh(e){return(2**(-10*e)-.0009765625)*1.0009775171065494}var dh=4/11;1/dh/dh;var fh=1.70158;(function e(t){t=+t;function n(e){return(e=+e)*e*(t*(e-1)+e)}return n.overshoot=e,n})(fh),(function e(t){t=+t;function n(e){return--e*e*((e+1)*t+e)+1}return n.overshoot=e,n})(fh),(function e(t){t=+t;function n(e){return((e*=2)<1?e*e*((t+1)*e-t):(e-=2)*e*((t+1)*e+t)+2)/2}return n.overshoot=e,n})(fh);var ph=2*Math.PI,mh=.3;(function e(t,n){var r=Math.asin(1/(t=Math.max(1,t)))*(n/=ph);function i(e){return t*uh(- --e)*Math.sin((r-e)/n)}return i.amplitude=function(t){return e(t,n*ph)},i.period=function(n){return e(t,n)},i})(1,mh),(function e(t,n){var r=Math.asin(1/(t=Math.max(1,t)))*(n/=ph);function i(e){return 1-t*uh(e=+e)*Math.sin((e+r)/n)}return i.amplitude=function(t){return e(t,n*ph)},i.period=function(n){return e(t,n)},i})(1,mh),(function e(t,n){var r=Math.asin(1/(t=Math.max(1,t)))*(n/=ph);function i(e){return((e=e*2-1)<0?t*uh(-e)*Math.sin((r-e)/n):2-t*uh(e)*Math.sin((r+e)/n))/2}return i.amplitude=function(t){return e(t,n*ph)},i.period=function(n){return e(t,n)},i})(1,mh);var hh=nc(`start`,`end`,`cancel`,`interrupt`),gh=[],_h=0,vh=1,yh=2,bh=3,xh=4,Sh=5,Ch=6;function wh(e,t,n,r,i,a){var o=e.__transition;if(!o)e.__transition={};else if(n in o)return;tg(e,n,{name:t,index:r,group:i,on:hh,tween:gh,time:a.time,delay:a.delay,duration:a.duration,ease:a.ease,timer:null,state:_h})}function Th(e,t){var n=eg(e,t);if(n.state>_h)throw Error(`too late; already scheduled`);return n}function Eh(e,t){var n=eg(e,t);if(n.state>bh)throw Error(`too late; already running`);return n}function eg(e,t){var n=e.__transition;if(!n||!(n=n[t]))throw Error(`transition not found`);return n}function tg(e,t,n){var r=e.__transition,i;r[t]=n,n.timer=rh(function(e){n.state=vh,n.timer.restart(a,n.delay,n.time),n.delay<=e&&a(e-n.delay)},0,n.time);function a(c){var l,u,d,f;if(n.state!==vh)return s();for(l in r)if((f=r[l]).name===n.name){if(f.state===bh)return lh(a);f.state===xh?(f.state=Ch,f.timer.stop(),f.on.call(`interrupt`,e,e.__data__,f.index,f.group),delete r[l]):+l<t&&(f.state=Ch,f.timer.stop(),f.on.call(`cancel`,e,e.__data__,f.index,f.group),delete r[l])}if(lh(function(){n.state===bh&&(n.state=xh,n.timer.restart(o,n.delay,n.time),o(c))}),n.state=yh,n.on.call(`start`,e,e.__data__,n.index,n.group),n.state===yh){for(n.state=bh,i=Array(d=n.tween.length),l=0,u=-1;l<d;++l)(f=n.tween[l].value.call(e,e.__data__,n.index,n.group))&&(i[++u]=f);i.length=u+1}}function o(t){for(var r=t<n.duration?n.ease.call(null,t/n.duration):(n.timer.restart(s),n.state=Sh,1),a=-1,o=i.length;++a<o;)i[a].call(e,r);n.state===Sh&&(n.on.call(`end`,e,e.__data__,n.index,n.group),s())}function s(){for(var i in n.state=Ch,n.timer.stop(),delete r[t],r)return;delete e.__transition}}function ng(e,t){var n=e.__transition,r,i,a=!0,o;if(n){for(o in t=t==null?null:t+``,n)(r=n[o]).name===t?(i=r.state>yh&&r.state<Sh,r.state=Ch,r.timer.stop(),r.on.call(i?`interrupt`:`cancel`,e,e.__data__,r.index,r.group),delete n[o]):a=!1;a&&delete e.__transition}}function rg(e,t){var n,r;return function(){var i=Eh(this,e),a=i.tween;if(a!==n){r=n=a;for(var o=0,s=r.length;o<s;++o)if(r[o].name===t){(r=r.slice()).splice(o,1);break}}i.tween=r}}function ig(e,t,n){var r,i;if(typeof n!=`function`)throw Error();return function(){var a=Eh(this,e),o=a.tween;if(o!==r){i=(r=o).slice();for(var s={name:t,value:n},c=0,l=i.length;c<l;++c)if(i[c].name===t){i[c]=s;break}c===l&&i.push(s)}a.tween=i}}function ag(e,t,n){var r=e._id;return e.each(function(){var e=Eh(this,r);(e.value||={})[t]=n.apply(this,arguments)}),function(e){return eg(e,r).value[t]}}function og(e,t){var n;return(typeof t==`number`?Ep:t instanceof Ed?Sp:(n=Ed(t))?(t=n,Sp):rm)(e,t)}function sg(e){return function(){this.removeAttribute(e)}}function cg(e){return function(){this.removeAttributeNS(e.space,e.local)}}function lg(e,t,n){var r,i=n+``,a;return function(){var o=this.getAttribute(e);return o===i?null:o===r?a:a=t(r=o,n)}}function ug(e,t,n){var r,i=n+``,a;return function(){var o=this.getAttributeNS(e.space,e.local);return o===i?null:o===r?a:a=t(r=o,n)}}function dg(e,t,n){var r,i,a;return function(){var o,s=n(this),c;return s==null?void this.removeAttribute(e):(o=this.getAttribute(e),c=s+``,o===c?null:o===r&&c===i?a:(i=c,a=t(r=o,s)))}}function fg(e,t,n){var r,i,a;return function(){var o,s=n(this),c;return s==null?void this.removeAttributeNS(e.space,e.local):(o=this.getAttributeNS(e.space,e.local),c=s+``,o===c?null:o===r&&c===i?a:(i=c,a=t(r=o,s)))}}function pg(e,t){var n,r;function i(){var i=t.apply(this,arguments);return i!==r&&(n=(r=i)&&function(e,t){return function(n){this.setAttributeNS(e.space,e.local,t.call(this,n))}}(e,i)),n}return i._value=t,i}function mg(e,t){var n,r;function i(){var i=t.apply(this,arguments);return i!==r&&(n=(r=i)&&function(e,t){return function(n){this.setAttribute(e,t.call(this,n))}}(e,i)),n}return i._value=t,i}function hg(e,t){return function(){Th(this,e).delay=+t.apply(this,arguments)}}function gg(e,t){return t=+t,function(){Th(this,e).delay=t}}function _g(e,t){return function(){Eh(this,e).duration=+t.apply(this,arguments)}}function vg(e,t){return t=+t,function(){Eh(this,e).duration=t}}function yg(e,t){if(typeof t!=`function`)throw Error();return function(){Eh(this,e).ease=t}}function bg(e,t){return function(){var n=t.apply(this,arguments);if(typeof n!=`function`)throw Error();Eh(this,e).ease=n}}function xg(e,t,n){var r,i,a=(t+``).trim().split(/^|\s+/).every(function(e){var t=e.indexOf(`.`);return t>=0&&(e=e.slice(0,t)),!e||e===`start`})?Th:Eh;return function(){var o=a(this,e),s=o.on;s!==r&&(i=(r=s).copy()).on(t,n),o.on=i}}function Sg(e){return function(){var t=this.parentNode;for(var n in this.__transition)if(+n!==e)return;t&&t.removeChild(this)}}var Cg=gu.prototype.constructor;function wg(e,t){var n,r,i;return function(){var a=pl(this,e),o=(this.style.removeProperty(e),pl(this,e));return a===o?null:a===n&&o===r?i:i=t(n=a,r=o)}}function Tg(e){return function(){this.style.removeProperty(e)}}function Eg(e,t,n){var r,i=n+``,a;return function(){var o=pl(this,e);return o===i?null:o===r?a:a=t(r=o,n)}}function e_(e,t,n){var r,i,a;return function(){var o=pl(this,e),s=n(this),c=s+``;return s??(c=s=(this.style.removeProperty(e),pl(this,e))),o===c?null:o===r&&c===i?a:(i=c,a=t(r=o,s))}}function t_(e,t){var n,r,i,a=`style.`+t,o=`end.`+a,s;return function(){var c=Eh(this,e),l=c.on,u=c.value[a]==null?s||=Tg(t):void 0;(l!==n||i!==u)&&(r=(n=l).copy()).on(o,i=u),c.on=r}}function n_(e,t,n){var r,i;function a(){var a=t.apply(this,arguments);return a!==i&&(r=(i=a)&&function(e,t,n){return function(r){this.style.setProperty(e,t.call(this,r),n)}}(e,a,n)),r}return a._value=t,a}function r_(e){var t,n;function r(){var r=e.apply(this,arguments);return r!==n&&(t=(n=r)&&function(e){return function(t){this.textContent=e.call(this,t)}}(r)),t}return r._value=e,r}var i_=0;function a_(e,t,n,r){this._groups=e,this._parents=t,this._name=n,this._id=r}function o_(){return++i_}var s_=gu.prototype;a_.prototype={constructor:a_,select:function(e){var t=this._name,n=this._id;typeof e!=`function`&&(e=mc(e));for(var r=this._groups,i=r.length,a=Array(i),o=0;o<i;++o)for(var s=r[o],c=s.length,l=a[o]=Array(c),u,d,f=0;f<c;++f)(u=s[f])&&(d=e.call(u,u.__data__,f,s))&&(`__data__`in u&&(d.__data__=u.__data__),l[f]=d,wh(l[f],t,n,f,l,eg(u,n)));return new a_(a,this._parents,t,n)},selectAll:function(e){var t=this._name,n=this._id;typeof e!=`function`&&(e=gc(e));for(var r=this._groups,i=r.length,a=[],o=[],s=0;s<i;++s)for(var c=r[s],l=c.length,u,d=0;d<l;++d)if(u=c[d]){for(var f=e.call(u,u.__data__,d,c),p,m=eg(u,n),h=0,g=f.length;h<g;++h)(p=f[h])&&wh(p,t,n,h,f,m);a.push(f),o.push(u)}return new a_(a,o,t,n)},selectChild:s_.selectChild,selectChildren:s_.selectChildren,filter:function(e){typeof e!=`function`&&(e=_c(e));for(var t=this._groups,n=t.length,r=Array(n),i=0;i<n;++i)for(var a=t[i],o=a.length,s=r[i]=[],c,l=0;l<o;++l)(c=a[l])&&e.call(c,c.__data__,l,a)&&s.push(c);return new a_(r,this._parents,this._name,this._id)},merge:function(e){if(e._id!==this._id)throw Error();for(var t=this._groups,n=e._groups,r=t.length,i=n.length,a=Math.min(r,i),o=Array(r),s=0;s<a;++s)for(var c=t[s],l=n[s],u=c.length,d=o[s]=Array(u),f,p=0;p<u;++p)(f=c[p]||l[p])&&(d[p]=f);for(;s<r;++s)o[s]=t[s];return new a_(o,this._parents,this._name,this._id)},selection:function(){return new Cg(this._groups,this._parents)},transition:function(){for(var e=this._name,t=this._id,n=o_(),r=this._groups,i=r.length,a=0;a<i;++a)for(var o=r[a],s=o.length,c,l=0;l<s;++l)if(c=o[l]){var u=eg(c,t);wh(c,e,n,l,o,{time:u.time+u.delay+u.duration,delay:0,duration:u.duration,ease:u.ease})}return new a_(r,this._parents,e,n)},call:s_.call,nodes:s_.nodes,node:s_.node,size:s_.size,empty:s_.empty,each:s_.each,on:function(e,t){var n=this._id;return arguments.length<2?eg(this.node(),n).on.on(e):this.each(xg(n,e,t))},attr:function(e,t){var n=lc(e),r=n===`transform`?dm:og;return this.attrTween(e,typeof t==`function`?(n.local?fg:dg)(n,r,ag(this,`attr.`+e,t)):t==null?(n.local?cg:sg)(n):(n.local?ug:lg)(n,r,t))},attrTween:function(e,t){var n=`attr.`+e;if(arguments.length<2)return(n=this.tween(n))&&n._value;if(t==null)return this.tween(n,null);if(typeof t!=`function`)throw Error();var r=lc(e);return this.tween(n,(r.local?pg:mg)(r,t))},style:function(e,t,n){var r=(e+=``)==`transform`?um:og;return t==null?this.styleTween(e,wg(e,r)).on(`end.style.`+e,Tg(e)):typeof t==`function`?this.styleTween(e,e_(e,r,ag(this,`style.`+e,t))).each(t_(this._id,e)):this.styleTween(e,Eg(e,r,t),n).on(`end.style.`+e,null)},styleTween:function(e,t,n){var r=`style.`+(e+=``);if(arguments.length<2)return(r=this.tween(r))&&r._value;if(t==null)return this.tween(r,null);if(typeof t!=`function`)throw Error();return this.tween(r,n_(e,t,n??``))},text:function(e){return this.tween(`text`,typeof e==`function`?function(e){return function(){var t=e(this);this.textContent=t??``}}(ag(this,`text`,e)):function(e){return function(){this.textContent=e}}(e==null?``:e+``))},textTween:function(e){var t=`text`;if(arguments.length<1)return(t=this.tween(t))&&t._value;if(e==null)return this.tween(t,null);if(typeof e!=`function`)throw Error();return this.tween(t,r_(e))},remove:function(){return this.on(`end.remove`,Sg(this._id))},tween:function(e,t){var n=this._id;if(e+=``,arguments.length<2){for(var r=eg(this.node(),n).tween,i=0,a=r.length,o;i<a;++i)if((o=r[i]).name===e)return o.value;return null}return this.each((t==null?rg:ig)(n,e,t))},delay:function(e){var t=this._id;return arguments.length?this.each((typeof e==`function`?hg:gg)(t,e)):eg(this.node(),t).delay},duration:function(e){var t=this._id;return arguments.length?this.each((typeof e==`function`?_g:vg)(t,e)):eg(this.node(),t).duration},ease:function(e){var t=this._id;return arguments.length?this.each(yg(t,e)):eg(this.node(),t).ease},easeVarying:function(e){if(typeof e!=`function`)throw Error();return this.each(bg(this._id,e))},end:function(){var e,t,n=this,r=n._id,i=n.size();return new Promise(function(a,o){var s={value:o},c={value:function(){--i===0&&a()}};n.each(function(){var n=Eh(this,r),i=n.on;i!==e&&((t=(e=i).copy())._.cancel.push(s),t._.interrupt.push(s),t._.end.push(c)),n.on=t}),i===0&&a()})},[Symbol.iterator]:s_[Symbol.iterator]};var c_={time:null,delay:0,duration:250,ease:function(e){return((e*=2)<=1?e*e*e:(e-=2)*e*e+2)/2}};function l_(e,t){for(var n;!(n=e.__transition)||!(n=n[t]);)if(!(e=e.parentNode))throw Error(`transition ${t} not found`);return n}gu.prototype.interrupt=function(e){return this.each(function(){ng(this,e)})},gu.prototype.transition=function(e){var t,n;e instanceof a_?(t=e._id,e=e._name):(t=o_(),(n=c_).time=eh(),e=e==null?null:e+``);for(var r=this._groups,i=r.length,a=0;a<i;++a)for(var o=r[a],s=o.length,c,l=0;l<s;++l)(c=o[l])&&wh(c,e,t,l,o,n||l_(c,t));return new a_(r,this._parents,e,t)};var u_=e=>()=>e;function d_(e,{sourceEvent:t,target:n,transform:r,dispatch:i}){Object.defineProperties(this,{type:{value:e,enumerable:!0,configurable:!0},sourceEvent:{value:t,enumerable:!0,configurable:!0},target:{value:n,enumerable:!0,configurable:!0},transform:{value:r,enumerable:!0,configurable:!0},_:{value:i}})}function f_(e,t,n){this.k=e,this.x=t,this.y=n}f_.prototype={constructor:f_,scale:function(e){return e===1?this:new f_(this.k*e,this.x,this.y)},translate:function(e,t){return e===0&t===0?this:new f_(this.k,this.x+this.k*e,this.y+this.k*t)},apply:function(e){return[e[0]*this.k+this.x,e[1]*this.k+this.y]},applyX:function(e){return e*this.k+this.x},applyY:function(e){return e*this.k+this.y},invert:function(e){return[(e[0]-this.x)/this.k,(e[1]-this.y)/this.k]},invertX:function(e){return(e-this.x)/this.k},invertY:function(e){return(e-this.y)/this.k},rescaleX:function(e){return e.copy().domain(e.range().map(this.invertX,this).map(e.invert,e))},rescaleY:function(e){return e.copy().domain(e.range().map(this.invertY,this).map(e.invert,e))},toString:function(){return`translate(`+this.x+`,`+this.y+`) scale(`+this.k+`)`}};var p_=new f_(1,0,0);m_.prototype=f_.prototype;function m_(e){for(;!e.__zoom;)if(!(e=e.parentNode))return p_;return e.__zoom}function h_(e){e.stopImmediatePropagation()}function g_(e){e.preventDefault(),e.stopImmediatePropagation()}function __(e){return(!e.ctrlKey||e.type===`wheel`)&&!e.button}function v_(){var e=this;return e instanceof SVGElement?(e=e.ownerSVGElement||e).hasAttribute(`viewBox`)?(e=e.viewBox.baseVal,[[e.x,e.y],[e.x+e.width,e.y+e.height]]):[[0,0],[e.width.baseVal.value,e.height.baseVal.value]]:[[0,0],[e.clientWidth,e.clientHeight]]}function y_(){return this.__zoom||p_}function b_(e){return-e.deltaY*(e.deltaMode===1?.05:e.deltaMode?1:.002)*(e.ctrlKey?10:1)}function x_(){return navigator.maxTouchPoints||`ontouchstart`in this}function S_(e,t,n){var r=e.invertX(t[0][0])-n[0][0],i=e.invertX(t[1][0])-n[1][0],a=e.invertY(t[0][1])-n[0][1],o=e.invertY(t[1][1])-n[1][1];return e.translate(i>r?(r+i)/2:Math.min(0,r)||Math.max(0,i),o>a?(a+o)/2:Math.min(0,a)||Math.max(0,o))}function C_(){var e=__,t=v_,n=S_,r=b_,i=x_,a=[0,1/0],o=[[-1/0,-1/0],[1/0,1/0]],s=250,c=mm,l=nc(`start`,`zoom`,`end`),u,d,f,p=500,m=150,h=0,g=10;function _(e){e.property(`__zoom`,y_).on(`wheel.zoom`,w,{passive:!1}).on(`mousedown.zoom`,T).on(`dblclick.zoom`,E).filter(i).on(`touchstart.zoom`,D).on(`touchmove.zoom`,O).on(`touchend.zoom touchcancel.zoom`,k).style(`-webkit-tap-highlight-color`,`rgba(0,0,0,0)`)}_.transform=function(e,t,n,r){var i=e.selection?e.selection():e;i.property(`__zoom`,y_),e===i?i.interrupt().each(function(){S(this,arguments).event(r).start().zoom(null,typeof t==`function`?t.apply(this,arguments):t).end()}):x(e,t,n,r)},_.scaleBy=function(e,t,n,r){_.scaleTo(e,function(){return this.__zoom.k*(typeof t==`function`?t.apply(this,arguments):t)},n,r)},_.scaleTo=function(e,r,i,a){_.transform(e,function(){var e=t.apply(this,arguments),a=this.__zoom,s=i==null?b(e):typeof i==`function`?i.apply(this,arguments):i,c=a.invert(s),l=typeof r==`function`?r.apply(this,arguments):r;return n(y(v(a,l),s,c),e,o)},i,a)},_.translateBy=function(e,r,i,a){_.transform(e,function(){return n(this.__zoom.translate(typeof r==`function`?r.apply(this,arguments):r,typeof i==`function`?i.apply(this,arguments):i),t.apply(this,arguments),o)},null,a)},_.translateTo=function(e,r,i,a,s){_.transform(e,function(){var e=t.apply(this,arguments),s=this.__zoom,c=a==null?b(e):typeof a==`function`?a.apply(this,arguments):a;return n(p_.translate(c[0],c[1]).scale(s.k).translate(typeof r==`function`?-r.apply(this,arguments):-r,typeof i==`function`?-i.apply(this,arguments):-i),e,o)},a,s)};function v(e,t){return(t=Math.max(a[0],Math.min(a[1],t)))===e.k?e:new f_(t,e.x,e.y)}function y(e,t,n){var r=t[0]-n[0]*e.k,i=t[1]-n[1]*e.k;return r===e.x&&i===e.y?e:new f_(e.k,r,i)}function b(e){return[(+e[0][0]+ +e[1][0])/2,(+e[0][1]+ +e[1][1])/2]}function x(e,n,r,i){e.on(`start.zoom`,function(){S(this,arguments).event(i).start()}).on(`interrupt.zoom end.zoom`,function(){S(this,arguments).event(i).end()}).tween(`zoom`,function(){var e=this,a=arguments,o=S(e,a).event(i),s=t.apply(e,a),l=r==null?b(s):typeof r==`function`?r.apply(e,a):r,u=Math.max(s[1][0]-s[0][0],s[1][1]-s[0][1]),d=e.__zoom,f=typeof n==`function`?n.apply(e,a):n,p=c(d.invert(l).concat(u/d.k),f.invert(l).concat(u/f.k));return function(e){if(e===1)e=f;else{var t=p(e),n=u/t[2];e=new f_(n,l[0]-t[0]*n,l[1]-t[1]*n)}o.zoom(null,e)}})}function S(e,t,n){return!n&&e.__zooming||new C(e,t)}function C(e,n){this.that=e,this.args=n,this.active=0,this.sourceEvent=null,this.extent=t.apply(e,n),this.taps=0}C.prototype={event:function(e){return e&&(this.sourceEvent=e),this},start:function(){return++this.active===1&&(this.that.__zooming=this,this.emit(`start`)),this},zoom:function(e,t){return this.mouse&&e!==`mouse`&&(this.mouse[1]=t.invert(this.mouse[0])),this.touch0&&e!==`touch`&&(this.touch0[1]=t.invert(this.touch0[0])),this.touch1&&e!==`touch`&&(this.touch1[1]=t.invert(this.touch1[0])),this.that.__zoom=t,this.emit(`zoom`),this},end:function(){return--this.active===0&&(delete this.that.__zooming,this.emit(`end`)),this},emit:function(e){var t=_u(this.that).datum();l.call(e,this.that,new d_(e,{sourceEvent:this.sourceEvent,target:_,transform:this.that.__zoom,dispatch:l}),t)}};function w(t,...i){if(e.apply(this,arguments)){var s=S(this,i).event(t),c=this.__zoom,l=Math.max(a[0],Math.min(a[1],c.k*2**r.apply(this,arguments))),u=xu(t);if(s.wheel)(s.mouse[0][0]!==u[0]||s.mouse[0][1]!==u[1])&&(s.mouse[1]=c.invert(s.mouse[0]=u)),clearTimeout(s.wheel);else if(c.k===l)return;else s.mouse=[u,c.invert(u)],ng(this),s.start();g_(t),s.wheel=setTimeout(function(){s.wheel=null,s.end()},m),s.zoom(`mouse`,n(y(v(c,l),s.mouse[0],s.mouse[1]),s.extent,o))}}function T(t,...r){if(!f&&e.apply(this,arguments)){var i=t.currentTarget,a=S(this,r,!0).event(t),s=_u(t.view).on(`mousemove.zoom`,function(e){if(g_(e),!a.moved){var t=e.clientX-l,r=e.clientY-u;a.moved=t*t+r*r>h}a.event(e).zoom(`mouse`,n(y(a.that.__zoom,a.mouse[0]=xu(e,i),a.mouse[1]),a.extent,o))},!0).on(`mouseup.zoom`,function(e){s.on(`mousemove.zoom mouseup.zoom`,null),ed(e.view,a.moved),g_(e),a.event(e).end()},!0),c=xu(t,i),l=t.clientX,u=t.clientY;Eu(t.view),h_(t),a.mouse=[c,this.__zoom.invert(c)],ng(this),a.start()}}function E(r,...i){if(e.apply(this,arguments)){var a=this.__zoom,c=xu(r.changedTouches?r.changedTouches[0]:r,this),l=a.invert(c),u=a.k*(r.shiftKey?.5:2),d=n(y(v(a,u),c,l),t.apply(this,i),o);g_(r),s>0?_u(this).transition().duration(s).call(x,d,c,r):_u(this).call(_.transform,d,c,r)}}function D(t,...n){if(e.apply(this,arguments)){var r=t.touches,i=r.length,a=S(this,n,t.changedTouches.length===i).event(t),o,s,c,l;for(h_(t),s=0;s<i;++s)c=r[s],l=xu(c,this),l=[l,this.__zoom.invert(l),c.identifier],a.touch0?!a.touch1&&a.touch0[2]!==l[2]&&(a.touch1=l,a.taps=0):(a.touch0=l,o=!0,a.taps=1+!!u);u&&=clearTimeout(u),o&&(a.taps<2&&(d=l[0],u=setTimeout(function(){u=null},p)),ng(this),a.start())}}function O(e,...t){if(this.__zooming){var r=S(this,t).event(e),i=e.changedTouches,a=i.length,s,c,l,u;for(g_(e),s=0;s<a;++s)c=i[s],l=xu(c,this),r.touch0&&r.touch0[2]===c.identifier?r.touch0[0]=l:r.touch1&&r.touch1[2]===c.identifier&&(r.touch1[0]=l);if(c=r.that.__zoom,r.touch1){var d=r.touch0[0],f=r.touch0[1],p=r.touch1[0],m=r.touch1[1],h=(h=p[0]-d[0])*h+(h=p[1]-d[1])*h,g=(g=m[0]-f[0])*g+(g=m[1]-f[1])*g;c=v(c,Math.sqrt(h/g)),l=[(d[0]+p[0])/2,(d[1]+p[1])/2],u=[(f[0]+m[0])/2,(f[1]+m[1])/2]}else if(r.touch0)l=r.touch0[0],u=r.touch0[1];else return;r.zoom(`touch`,n(y(c,l,u),r.extent,o))}}function k(e,...t){if(this.__zooming){var n=S(this,t).event(e),r=e.changedTouches,i=r.length,a,o;for(h_(e),f&&clearTimeout(f),f=setTimeout(function(){f=null},p),a=0;a<i;++a)o=r[a],n.touch0&&n.touch0[2]===o.identifier?delete n.touch0:n.touch1&&n.touch1[2]===o.identifier&&delete n.touch1;if(n.touch1&&!n.touch0&&(n.touch0=n.touch1,delete n.touch1),n.touch0)n.touch0[1]=this.__zoom.invert(n.touch0[0]);else if(n.end(),n.taps===2&&(o=xu(o,this),Math.hypot(d[0]-o[0],d[1]-o[1])<g)){var s=_u(this).on(`dblclick.zoom`);s&&s.apply(this,arguments)}}}return _.wheelDelta=function(e){return arguments.length?(r=typeof e==`function`?e:u_(+e),_):r},_.filter=function(t){return arguments.length?(e=typeof t==`function`?t:u_(!!t),_):e},_.touchable=function(e){return arguments.length?(i=typeof e==`function`?e:u_(!!e),_):i},_.extent=function(e){return arguments.length?(t=typeof e==`function`?e:u_([[+e[0][0],+e[0][1]],[+e[1][0],+e[1][1]]]),_):t},_.scaleExtent=function(e){return arguments.length?(a[0]=+e[0],a[1]=+e[1],_):[a[0],a[1]]},_.translateExtent=function(e){return arguments.length?(o[0][0]=+e[0][0],o[1][0]=+e[1][0],o[0][1]=+e[0][1],o[1][1]=+e[1][1],_):[[o[0][0],o[0][1]],[o[1][0],o[1][1]]]},_.constrain=function(e){return arguments.length?(n=e,_):n},_.duration=function(e){return arguments.length?(s=+e,_):s},_.interpolate=function(e){return arguments.length?(c=e,_):c},_.on=function(){var e=l.on.apply(l,arguments);return e===l?_:e},_.clickDistance=function(e){return arguments.length?(h=(e=+e)*e,_):Math.sqrt(h)},_.tapDistance=function(e){return arguments.length?(g=+e,_):g},_}var w_={error001:(e=`react`)=>`Seems like you have not used ${e===`svelte`?`SvelteFlowProvider`:`ReactFlowProvider`} as an ancestor. Help: https://${e}flow.dev/error#001`,error002:()=>`It looks like you've created a new nodeTypes or edgeTypes object. If this wasn't on purpose please define the nodeTypes/edgeTypes outside of the component or memoize them.`,error003:e=>`Node type "${e}" not found. Using fallback type "default".`,error004:()=>`The parent container needs a width and a height to render the graph.`,error005:()=>`Only child nodes can use a parent extent.`,error006:()=>`Can't create edge. An edge needs a source and a target.`,error007:e=>`The old edge with id=${e} does not exist.`,error009:e=>`Marker type "${e}" doesn't exist.`,error008:(e,{id:t,sourceHandle:n,targetHandle:r})=>`Couldn't create edge for ${e} handle id: "${e===`source`?n:r}", edge id: ${t}.`,error010:()=>`Handle: No node id found. Make sure to only use a Handle inside a custom Node.`,error011:e=>`Edge type "${e}" not found. Using fallback type "default".`,error012:e=>`Node with id "${e}" does not exist, it may have been removed. This can happen when a node is deleted before the "onNodeClick" handler is called.`,error013:(e=`react`)=>`It seems that you haven't loaded the styles. Please import '@xyflow/${e}/dist/style.css' or base.css to make sure everything is working properly.`,error014:()=>`useNodeConnections: No node ID found. Call useNodeConnections inside a custom Node or provide a node ID.`,error015:()=>`It seems that you are trying to drag a node that is not initialized. Please use onNodesChange as explained in the docs.`,error016:e=>`Edge with id "${e}" does not exist, it may have been removed. This can happen when an edge is deleted before the "onEdgeClick" handler is called.`},T_=[[-1/0,-1/0],[1/0,1/0]],E_=[`Enter`,` `,`Escape`],e1={"node.a11yDescription.default":`Press enter or space to select a node. Press delete to remove it and escape to cancel.`,"node.a11yDescription.keyboardDisabled":`Press enter or space to select a node. You can then use the arrow keys to move the node around. Press delete to remove it and escape to cancel.`,"node.a11yDescription.ariaLiveMessage":({direction:e,x:t,y:n})=>`Moved selected node ${e}. New position, x: ${t}, y: ${n}`,"edge.a11yDescription.default":`Press enter or space to select an edge. You can then press delete to remove it or escape to cancel.`,"controls.ariaLabel":`Control Panel`,"controls.zoomIn.ariaLabel":`Zoom In`,"controls.zoomOut.ariaLabel":`Zoom Out`,"controls.fitView.ariaLabel":`Fit View`,"controls.interactive.ariaLabel":`Toggle Interactivity`,"minimap.ariaLabel":`Mini Map`,"handle.ariaLabel":`Handle`},t1;{let e=t1||={};e.Strict=`strict`,e.Loose=`loose`}var n1;{let e=n1||={};e.Free=`free`,e.Vertical=`vertical`,e.Horizontal=`horizontal`}var r1;{let e=r1||={};e.Partial=`partial`,e.Full=`full`}var i1={inProgress:!1,isValid:null,from:null,fromHandle:null,fromPosition:null,fromNode:null,to:null,toHandle:null,toPosition:null,toNode:null,pointer:null},a1;{let e=a1||={};e.Bezier=`default`,e.Straight=`straight`,e.Step=`step`,e.SmoothStep=`smoothstep`,e.SimpleBezier=`simplebezier`}var o1;{let e=o1||={};e.Arrow=`arrow`,e.ArrowClosed=`arrowclosed`}var K;{let e=K||={};e.Left=`left`,e.Top=`top`,e.Right=`right`,e.Bottom=`bottom`}var s1={[K.Left]:K.Right,[K.Right]:K.Left,[K.Top]:K.Bottom,[K.Bottom]:K.Top},c1=e=>!!e&&typeof e==`object`&&`id`in e&&`source`in e&&`target`in e,l1=e=>!!e&&typeof e==`object`&&`id`in e&&`position`in e&&!(`source`in e)&&!(`target`in e),u1=e=>!!e&&typeof e==`object`&&`id`in e&&`internals`in e&&!(`source`in e)&&!(`target`in e),d1=(e,t=[0,0])=>{let{width:n,height:r}=_0(e),i=e.origin??t,a=n*i[0],o=r*i[1];return{x:e.position.x-a,y:e.position.y-o}},f1=(e,t={nodeOrigin:[0,0]})=>{if(e.length===0)return{x:0,y:0,width:0,height:0};let n=!1,r=e.reduce((e,r)=>{let i=typeof r==`string`,a=!t.nodeLookup&&!i?r:void 0;return t.nodeLookup&&(a=i?t.nodeLookup.get(r):u1(r)?r:t.nodeLookup.get(r.id)),a?(n=!0,T1(e,n0(a,t.nodeOrigin))):e},{x:1/0,y:1/0,x2:-1/0,y2:-1/0});return n?e0(r):{x:0,y:0,width:0,height:0}},p1=(e,t={})=>{let n={x:1/0,y:1/0,x2:-1/0,y2:-1/0},r=!1;return e.forEach(e=>{(t.filter===void 0||t.filter(e))&&(n=T1(n,n0(e)),r=!0)}),r?e0(n):{x:0,y:0,width:0,height:0}},m1=(e,t,[n,r,i]=[0,0,1],a=!1,o=!1)=>{let s=(t.x-n)/i,c=(t.y-r)/i,l=t.width/i,u=t.height/i,d=[];for(let t of e.values()){let{measured:e,selectable:n=!0,hidden:r=!1}=t;if(o&&!n||r)continue;let i=e.width??t.width??t.initialWidth??0,f=e.height??t.height??t.initialHeight??0,{x:p,y:m}=t.internals.positionAbsolute,h=i0(s,c,l,u,p,m,i,f),g=i*f,_=a&&h>0;(!t.internals.handleBounds||_||h>=g||t.dragging)&&d.push(t)}return d},h1=(e,t)=>{let n=new Set;return e.forEach(e=>{n.add(e.id)}),t.filter(e=>n.has(e.source)||n.has(e.target))};function g1(e,t){let n=new Map,r=t?.nodes?new Set(t.nodes.map(e=>e.id)):null;return e.forEach(e=>{let i;if(t?.includeHiddenNodes){let{width:t,height:n}=_0(e);i=t>0&&n>0}else i=!!(e.measured.width&&e.measured.height&&!e.hidden);i&&(!r||r.has(e.id))&&n.set(e.id,e)}),n}async function _1({nodes:e,width:t,height:n,panZoom:r,minZoom:i,maxZoom:a},o){if(e.size===0)return!0;let s=m0(p1(g1(e,o)),t,n,o?.minZoom??i,o?.maxZoom??a,o?.padding??.1);return await r.setViewport(s,{duration:o?.duration,ease:o?.ease,interpolate:o?.interpolate}),!0}function v1({nodeId:e,nextPosition:t,nodeLookup:n,nodeOrigin:r=[0,0],nodeExtent:i,onError:a}){let o=n.get(e),s=o.parentId?n.get(o.parentId):void 0,{x:c,y:l}=s?s.internals.positionAbsolute:{x:0,y:0},u=o.origin??r,d=o.extent||i;if(o.extent===`parent`&&!o.expandParent){if(!s)a?.(`005`,w_.error005());else{let{width:e,height:t}=_0(s);e&&t&&(d=[[c,l],[c+e,l+t]])}}else s&&g0(o.extent)&&(d=[[o.extent[0][0]+c,o.extent[0][1]+l],[o.extent[1][0]+c,o.extent[1][1]+l]]);let f=g0(d)?x1(t,d,o.measured):t;return(o.measured.width===void 0||o.measured.height===void 0)&&a?.(`015`,w_.error015()),{position:{x:f.x-c+(o.measured.width??0)*u[0],y:f.y-l+(o.measured.height??0)*u[1]},positionAbsolute:f}}async function y1({nodesToRemove:e=[],edgesToRemove:t=[],nodes:n,edges:r,onBeforeDelete:i}){let a=new Set(e.map(e=>e.id)),o=[];for(let e of n){if(e.deletable===!1)continue;let t=a.has(e.id),n=!t&&e.parentId&&o.find(t=>t.id===e.parentId);(t||n)&&o.push(e)}let s=new Set(t.map(e=>e.id)),c=r.filter(e=>e.deletable!==!1),l=h1(o,c);for(let e of c)s.has(e.id)&&!l.find(t=>t.id===e.id)&&l.push(e);if(!i)return{edges:l,nodes:o};let u=await i({nodes:o,edges:l});return typeof u==`boolean`?u?{edges:l,nodes:o}:{edges:[],nodes:[]}:u}var b1=(e,t=0,n=1)=>Math.min(Math.max(e,t),n),x1=(e={x:0,y:0},t,n)=>({x:b1(e.x,t[0][0],t[1][0]-(n?.width??0)),y:b1(e.y,t[0][1],t[1][1]-(n?.height??0))});function S1(e,t,n){let{width:r,height:i}=_0(n),{x:a,y:o}=n.internals.positionAbsolute;return x1(e,[[a,o],[a+r,o+i]],t)}var C1=(e,t,n)=>e<t?b1(Math.abs(e-t),1,t)/t:e>n?-b1(Math.abs(e-n),1,t)/t:0,w1=(e,t,n=15,r=40)=>[C1(e.x,r,t.width-r)*n,C1(e.y,r,t.height-r)*n],T1=(e,t)=>({x:Math.min(e.x,t.x),y:Math.min(e.y,t.y),x2:Math.max(e.x2,t.x2),y2:Math.max(e.y2,t.y2)}),E1=({x:e,y:t,width:n,height:r})=>({x:e,y:t,x2:e+n,y2:t+r}),e0=({x:e,y:t,x2:n,y2:r})=>({x:e,y:t,width:n-e,height:r-t}),t0=(e,t=[0,0])=>{let{x:n,y:r}=u1(e)?e.internals.positionAbsolute:d1(e,t);return{x:n,y:r,width:e.measured?.width??e.width??e.initialWidth??0,height:e.measured?.height??e.height??e.initialHeight??0}},n0=(e,t=[0,0])=>{let{x:n,y:r}=u1(e)?e.internals.positionAbsolute:d1(e,t);return{x:n,y:r,x2:n+(e.measured?.width??e.width??e.initialWidth??0),y2:r+(e.measured?.height??e.height??e.initialHeight??0)}},r0=(e,t)=>e0(T1(E1(e),E1(t))),i0=(e,t,n,r,i,a,o,s)=>{let c=Math.max(0,Math.min(e+n,i+o)-Math.max(e,i)),l=Math.max(0,Math.min(t+r,a+s)-Math.max(t,a));return Math.ceil(c*l)},a0=(e,t)=>i0(e.x,e.y,e.width,e.height,t.x,t.y,t.width,t.height),o0=e=>s0(e.width)&&s0(e.height)&&s0(e.x)&&s0(e.y),s0=e=>!isNaN(e)&&isFinite(e),c0=(e,t)=>(e,t)=>{},l0=(e,t=[1,1])=>({x:t[0]*Math.round(e.x/t[0]),y:t[1]*Math.round(e.y/t[1])}),u0=({x:e,y:t},[n,r,i],a=!1,o=[1,1])=>{let s={x:(e-n)/i,y:(t-r)/i};return a?l0(s,o):s},d0=({x:e,y:t},[n,r,i])=>({x:e*i+n,y:t*i+r});function f0(e,t){if(typeof e==`number`)return Math.floor((t-t/(1+e))*.5);if(typeof e==`string`&&e.endsWith(`px`)){let t=parseFloat(e);if(!Number.isNaN(t))return Math.floor(t)}if(typeof e==`string`&&e.endsWith(`%`)){let n=parseFloat(e);if(!Number.isNaN(n))return Math.floor(t*n*.01)}return console.error(`The padding value "${e}" is invalid. Please provide a number or a string with a valid unit (px or %).`),0}function p0(e,t,n){if(typeof e==`string`||typeof e==`number`){let r=f0(e,n),i=f0(e,t);return{top:r,right:i,bottom:r,left:i,x:i*2,y:r*2}}if(typeof e==`object`){let r=f0(e.top??e.y??0,n),i=f0(e.bottom??e.y??0,n),a=f0(e.left??e.x??0,t),o=f0(e.right??e.x??0,t);return{top:r,right:o,bottom:i,left:a,x:a+o,y:r+i}}return{top:0,right:0,bottom:0,left:0,x:0,y:0}}var m0=(e,t,n,r,i,a)=>{let o=p0(a,t,n),s=(t-o.x)/e.width,c=(n-o.y)/e.height,l=b1(Math.min(s,c),r,i),u=e.x+e.width/2,d=e.y+e.height/2,f=t/2-u*l,p=n/2-d*l,m=function(e,t,n,r,i,a){let{x:o,y:s}=d0(e,[t,n,r]),{x:c,y:l}=d0({x:e.x+e.width,y:e.y+e.height},[t,n,r]),u=i-c,d=a-l;return{left:Math.floor(o),top:Math.floor(s),right:Math.floor(u),bottom:Math.floor(d)}}(e,f,p,l,t,n),h={left:Math.min(m.left-o.left,0),top:Math.min(m.top-o.top,0),right:Math.min(m.right-o.right,0),bottom:Math.min(m.bottom-o.bottom,0)};return{x:f-h.left+h.right,y:p-h.top+h.bottom,zoom:l}},h0=()=>typeof navigator<`u`&&navigator?.userAgent?.indexOf(`Mac`)>=0;function g0(e){return e!=null&&e!==`parent`}function _0(e){return{width:e.measured?.width??e.width??e.initialWidth??0,height:e.measured?.height??e.height??e.initialHeight??0}}function v0(e){return(e.measured?.width??e.width??e.initialWidth)!==void 0&&(e.measured?.height??e.height??e.initialHeight)!==void 0}function y0(e,t={width:0,height:0},n,r,i){let a={...e},o=r.get(n);if(o){let e=o.origin||i;a.x+=o.internals.positionAbsolute.x-(t.width??0)*e[0],a.y+=o.internals.positionAbsolute.y-(t.height??0)*e[1]}return a}function b0(e,t){if(e.size!==t.size)return!1;for(let n of e)if(!t.has(n))return!1;return!0}function x0(e){return{...e1,...e||{}}}function S0(e){return e===null?null:e?`valid`:`invalid`}function C0(e,{snapGrid:t=[0,0],snapToGrid:n=!1,transform:r,containerBounds:i}){let{x:a,y:o}=tv(e),s=u0({x:a-(i?.left??0),y:o-(i?.top??0)},r),{x:c,y:l}=n?l0(s,t):s;return{xSnapped:c,ySnapped:l,...s}}var w0=e=>({width:e.offsetWidth,height:e.offsetHeight}),T0=e=>e?.getRootNode?.()||window?.document,E0=[`INPUT`,`SELECT`,`TEXTAREA`];function q(e){let t=e.composedPath?.()?.[0]||e.target;return t?.nodeType===1?E0.includes(t.nodeName)||t.hasAttribute(`contenteditable`)||!!t.closest(`.nokey`):!1}var ev=e=>`clientX`in e,tv=(e,t)=>{let n=ev(e),r=n?e.clientX:e.touches?.[0].clientX,i=n?e.clientY:e.touches?.[0].clientY;return{x:r-(t?.left??0),y:i-(t?.top??0)}},nv=(e,t,n,r,i)=>{let a=t.querySelectorAll(`.${e}`);return!a||!a.length?null:Array.from(a).map(t=>{let a=t.getBoundingClientRect();return{id:t.getAttribute(`data-handleid`),type:e,nodeId:i,position:t.getAttribute(`data-handlepos`),x:(a.left-n.left)/r,y:(a.top-n.top)/r,...w0(t)}})};function rv({sourceX:e,sourceY:t,targetX:n,targetY:r,sourceControlX:i,sourceControlY:a,targetControlX:o,targetControlY:s}){let c=e*.125+i*.375+o*.375+n*.125,l=t*.125+a*.375+s*.375+r*.125;return[c,l,Math.abs(c-e),Math.abs(l-t)]}function iv(e,t){return e>=0?.5*e:t*25*Math.sqrt(-e)}function av({pos:e,x1:t,y1:n,x2:r,y2:i,c:a}){switch(e){case K.Left:return[t-iv(t-r,a),n];case K.Right:return[t+iv(r-t,a),n];case K.Top:return[t,n-iv(n-i,a)];case K.Bottom:return[t,n+iv(i-n,a)]}}function ov({sourceX:e,sourceY:t,sourcePosition:n=K.Bottom,targetX:r,targetY:i,targetPosition:a=K.Top,curvature:o=.25}){let[s,c]=av({pos:n,x1:e,y1:t,x2:r,y2:i,c:o}),[l,u]=av({pos:a,x1:r,y1:i,x2:e,y2:t,c:o}),[d,f,p,m]=rv({sourceX:e,sourceY:t,targetX:r,targetY:i,sourceControlX:s,sourceControlY:c,targetControlX:l,targetControlY:u});return[`M${e},${t} C${s},${c} ${l},${u} ${r},${i}`,d,f,p,m]}function sv({sourceX:e,sourceY:t,targetX:n,targetY:r}){let i=Math.abs(n-e)/2,a=n<e?n+i:n-i,o=Math.abs(r-t)/2;return[a,r<t?r+o:r-o,i,o]}function cv({sourceNode:e,targetNode:t,selected:n=!1,zIndex:r=0,elevateOnSelect:i=!1,zIndexMode:a=`basic`}){return a===`manual`?r:(i&&n?r+1e3:r)+Math.max(e.parentId||i&&e.selected?e.internals.z:0,t.parentId||i&&t.selected?t.internals.z:0)}function lv({sourceNode:e,targetNode:t,width:n,height:r,transform:i}){let a=T1(n0(e),n0(t));return a.x===a.x2&&(a.x2+=1),a.y===a.y2&&(a.y2+=1),a0({x:-i[0]/i[2],y:-i[1]/i[2],width:n/i[2],height:r/i[2]},e0(a))>0}var uv=({source:e,sourceHandle:t,target:n,targetHandle:r})=>`xy-edge__${e}${t||``}-${n}${r||``}`,dv=(e,t)=>t.some(t=>t.source===e.source&&t.target===e.target&&(t.sourceHandle===e.sourceHandle||!t.sourceHandle&&!e.sourceHandle)&&(t.targetHandle===e.targetHandle||!t.targetHandle&&!e.targetHandle)),fv=(e,t,n={})=>{if(!e.source||!e.target)return n.onError?.(`006`,w_.error006()),t;let r=n.getEdgeId||uv,i;return i=c1(e)?{...e}:{...e,id:r(e)},dv(i,t)?t:(i.sourceHandle===null&&delete i.sourceHandle,i.targetHandle===null&&delete i.targetHandle,t.concat(i))};function pv({sourceX:e,sourceY:t,targetX:n,targetY:r}){let[i,a,o,s]=sv({sourceX:e,sourceY:t,targetX:n,targetY:r});return[`M ${e},${t}L ${n},${r}`,i,a,o,s]}var mv={[K.Left]:{x:-1,y:0},[K.Right]:{x:1,y:0},[K.Top]:{x:0,y:-1},[K.Bottom]:{x:0,y:1}},hv=({source:e,sourcePosition:t=K.Bottom,target:n})=>t===K.Left||t===K.Right?e.x<n.x?{x:1,y:0}:{x:-1,y:0}:e.y<n.y?{x:0,y:1}:{x:0,y:-1},gv=(e,t)=>Math.sqrt((t.x-e.x)**2+(t.y-e.y)**2),_v=(e,t,n)=>e.x===t.x&&t.x===n.x&&(t.y-e.y)*(n.y-t.y)>=0||e.y===t.y&&t.y===n.y&&(t.x-e.x)*(n.x-t.x)>=0;function vv({source:e,sourcePosition:t=K.Bottom,target:n,targetPosition:r=K.Top,center:i,offset:a,stepPosition:o}){let s=mv[t],c=mv[r],l={x:e.x+s.x*a,y:e.y+s.y*a},u={x:n.x+c.x*a,y:n.y+c.y*a},d=hv({source:l,sourcePosition:t,target:u}),f=d.x===0?`y`:`x`,p=d[f],m=[],h,g,_={x:0,y:0},v={x:0,y:0},[,,y,b]=sv({sourceX:e.x,sourceY:e.y,targetX:n.x,targetY:n.y});if(s[f]*c[f]===-1){f===`x`?(h=i.x??l.x+(u.x-l.x)*o,g=i.y??(l.y+u.y)/2):(h=i.x??(l.x+u.x)/2,g=i.y??l.y+(u.y-l.y)*o);let e=[{x:h,y:l.y},{x:h,y:u.y}],t=[{x:l.x,y:g},{x:u.x,y:g}];m=s[f]===p?f===`x`?e:t:f===`x`?t:e}else{let i=[{x:l.x,y:u.y}],o=[{x:u.x,y:l.y}];if(m=f===`x`?s.x===p?o:i:s.y===p?i:o,t===r){let t=Math.abs(e[f]-n[f]);if(t<=a){let r=Math.min(a-1,a-t);s[f]===p?_[f]=(l[f]>e[f]?-1:1)*r:v[f]=(u[f]>n[f]?-1:1)*r}}if(t!==r){let e=f===`x`?`y`:`x`,t=s[f]===c[e],n=l[e]>u[e],r=l[e]<u[e];(s[f]===1&&(!t&&n||t&&r)||s[f]!==1&&(!t&&r||t&&n))&&(m=f===`x`?i:o)}let d={x:l.x+_.x,y:l.y+_.y},y={x:u.x+v.x,y:u.y+v.y};Math.max(Math.abs(d.x-m[0].x),Math.abs(y.x-m[0].x))>=Math.max(Math.abs(d.y-m[0].y),Math.abs(y.y-m[0].y))?(h=(d.x+y.x)/2,g=m[0].y):(h=m[0].x,g=(d.y+y.y)/2)}let x={x:l.x+_.x,y:l.y+_.y},S={x:u.x+v.x,y:u.y+v.y},C=[];for(let t of[e,x,...m,S,n]){let[e,n]=C.slice(-2);n&&_v(e,n,t)&&C.pop(),C.push(t)}return[C,h,g,y,b]}function yv(e,t,n,r){let i=Math.min(gv(e,t)/2,gv(t,n)/2,r),{x:a,y:o}=t;if(e.x===a&&a===n.x||e.y===o&&o===n.y)return`L${a} ${o}`;if(e.y===o){let t=e.x<n.x?-1:1,r=e.y<n.y?1:-1;return`L ${a+i*t},${o}Q ${a},${o} ${a},${o+i*r}`}let s=e.x<n.x?1:-1;return`L ${a},${o+i*(e.y<n.y?-1:1)}Q ${a},${o} ${a+i*s},${o}`}function bv({sourceX:e,sourceY:t,sourcePosition:n=K.Bottom,targetX:r,targetY:i,targetPosition:a=K.Top,borderRadius:o=5,centerX:s,centerY:c,offset:l=20,stepPosition:u=.5}){let[d,f,p,m,h]=vv({source:{x:e,y:t},sourcePosition:n,target:{x:r,y:i},targetPosition:a,center:{x:s,y:c},offset:l,stepPosition:u}),g=`M${d[0].x} ${d[0].y}`;for(let e=1;e<d.length-1;e++)g+=yv(d[e-1],d[e],d[e+1],o);return g+=`L${d[d.length-1].x} ${d[d.length-1].y}`,[g,f,p,m,h]}function xv(e){return e&&!!(e.internals.handleBounds||e.handles?.length)&&!!(e.measured.width||e.width||e.initialWidth)}function Sv(e){let{sourceNode:t,targetNode:n}=e;if(!xv(t)||!xv(n))return null;let r=t.internals.handleBounds||Cv(t.handles),i=n.internals.handleBounds||Cv(n.handles),a=Tv(r?.source??[],e.sourceHandle),o=Tv(e.connectionMode===t1.Strict?i?.target??[]:(i?.target??[]).concat(i?.source??[]),e.targetHandle);if(!a||!o)return e.onError?.(`008`,w_.error008(a?`target`:`source`,{id:e.id,sourceHandle:e.sourceHandle,targetHandle:e.targetHandle})),null;let s=a?.position||K.Bottom,c=o?.position||K.Top,l=wv(t,a,s),u=wv(n,o,c);return{sourceX:l.x,sourceY:l.y,targetX:u.x,targetY:u.y,sourcePosition:s,targetPosition:c}}function Cv(e){if(!e)return null;let t=[],n=[];for(let r of e)r.width=r.width??1,r.height=r.height??1,r.type===`source`?t.push(r):r.type===`target`&&n.push(r);return{source:t,target:n}}function wv(e,t,n=K.Left,r=!1){let i=(t?.x??0)+e.internals.positionAbsolute.x,a=(t?.y??0)+e.internals.positionAbsolute.y,{width:o,height:s}=t??_0(e);if(r)return{x:i+o/2,y:a+s/2};switch(t?.position??n){case K.Top:return{x:i+o/2,y:a};case K.Right:return{x:i+o,y:a+s/2};case K.Bottom:return{x:i+o/2,y:a+s};case K.Left:return{x:i,y:a+s/2}}}function Tv(e,t){return e&&(t?e.find(e=>e.id===t):e[0])||null}function Ev(e,t){return e?typeof e==`string`?e:`${t?`${t}__`:``}${Object.keys(e).sort().map(t=>`${t}=${e[t]}`).join(`&`)}`:``}function ey(e,{id:t,defaultColor:n,defaultMarkerStart:r,defaultMarkerEnd:i}){let a=new Set;return e.reduce((e,o)=>([o.markerStart||r,o.markerEnd||i].forEach(r=>{if(r&&typeof r==`object`){let i=Ev(r,t);a.has(i)||(e.push({id:i,color:r.color||n,...r}),a.add(i))}}),e),[]).sort((e,t)=>e.id.localeCompare(t.id))}var ty=1e3,ny=10,ry={nodeOrigin:[0,0],nodeExtent:T_,elevateNodesOnSelect:!0,zIndexMode:`basic`,defaults:{}},iy={...ry,checkEquality:!0};function ay(e,t){let n={...e};for(let e in t)t[e]!==void 0&&(n[e]=t[e]);return n}function oy(e,t,n){let r=ay(ry,n);for(let n of e.values())if(n.parentId)dy(n,e,t,r);else{let e=x1(d1(n,r.nodeOrigin),g0(n.extent)?n.extent:r.nodeExtent,_0(n));n.internals.positionAbsolute=e}}function sy(e,t){if(!e.handles)return e.measured?t?.internals.handleBounds:void 0;let n=[],r=[];for(let t of e.handles){let i={id:t.id,width:t.width??1,height:t.height??1,nodeId:e.id,x:t.x,y:t.y,position:t.position,type:t.type};t.type===`source`?n.push(i):t.type===`target`&&r.push(i)}return{source:n,target:r}}function cy(e){return e===`manual`}function ly(e,t,n,r={}){let i=ay(iy,r),a={i:0},o=new Map(t),s=i?.elevateNodesOnSelect&&!cy(i.zIndexMode)?ty:0,c=e.length>0,l=!1;t.clear(),n.clear();for(let u of e){let e=o.get(u.id);if(i.checkEquality&&u===e?.internals.userNode)t.set(u.id,e);else{let n=x1(d1(u,i.nodeOrigin),g0(u.extent)?u.extent:i.nodeExtent,_0(u));e={...i.defaults,...u,measured:{width:u.measured?.width,height:u.measured?.height},internals:{positionAbsolute:n,handleBounds:sy(u,e),z:fy(u,s,i.zIndexMode),userNode:u}},t.set(u.id,e)}e.measured!==void 0&&e.measured.width!==void 0&&e.measured.height!==void 0||e.hidden||(c=!1),u.parentId&&dy(e,t,n,r,a),l||=u.selected??!1}return{nodesInitialized:c,hasSelectedNodes:l}}function uy(e,t){if(!e.parentId)return;let n=t.get(e.parentId);n?n.set(e.id,e):t.set(e.parentId,new Map([[e.id,e]]))}function dy(e,t,n,r,i){let{elevateNodesOnSelect:a,nodeOrigin:o,nodeExtent:s,zIndexMode:c}=ay(ry,r),l=e.parentId,u=t.get(l);if(!u){console.warn(`Parent node ${l} not found. Please make sure that parent nodes are in front of their child nodes in the nodes array.`);return}uy(e,n),i&&!u.parentId&&u.internals.rootParentIndex===void 0&&c===`auto`&&(u.internals.rootParentIndex=++i.i,u.internals.z=u.internals.z+i.i*ny),i&&u.internals.rootParentIndex!==void 0&&(i.i=u.internals.rootParentIndex);let{x:d,y:f,z:p}=py(e,u,o,s,a&&!cy(c)?ty:0,c),{positionAbsolute:m}=e.internals,h=d!==m.x||f!==m.y;(h||p!==e.internals.z)&&t.set(e.id,{...e,internals:{...e.internals,positionAbsolute:h?{x:d,y:f}:m,z:p}})}function fy(e,t,n){let r=s0(e.zIndex)?e.zIndex:0;return cy(n)?r:r+(e.selected?t:0)}function py(e,t,n,r,i,a){let{x:o,y:s}=t.internals.positionAbsolute,c=_0(e),l=d1(e,n),u=g0(e.extent)?x1(l,e.extent,c):l,d=x1({x:o+u.x,y:s+u.y},r,c);e.extent===`parent`&&(d=S1(d,c,t));let f=fy(e,i,a),p=t.internals.z??0;return{x:d.x,y:d.y,z:p>=f?p+1:f}}function my(e,t,n,r=[0,0]){let i=[],a=new Map;for(let n of e){let e=t.get(n.parentId);if(!e)continue;let r=r0(a.get(n.parentId)?.expandedRect??t0(e),n.rect);a.set(n.parentId,{expandedRect:r,parent:e})}return a.size>0&&a.forEach(({expandedRect:t,parent:a},o)=>{let s=a.internals.positionAbsolute,c=_0(a),l=a.origin??r,u=t.x<s.x?Math.round(Math.abs(s.x-t.x)):0,d=t.y<s.y?Math.round(Math.abs(s.y-t.y)):0,f=Math.max(c.width,Math.round(t.width)),p=Math.max(c.height,Math.round(t.height)),m=(f-c.width)*l[0],h=(p-c.height)*l[1];(u>0||d>0||m||h)&&(i.push({id:o,type:`position`,position:{x:a.position.x-u+m,y:a.position.y-d+h}}),n.get(o)?.forEach(t=>{e.some(e=>e.id===t.id)||i.push({id:t.id,type:`position`,position:{x:t.position.x+u,y:t.position.y+d}})})),(c.width<t.width||c.height<t.height||u||d)&&i.push({id:o,type:`dimensions`,setAttributes:!0,dimensions:{width:f+(u?l[0]*u-m:0),height:p+(d?l[1]*d-h:0)}})}),i}function hy(e,t,n,r,i,a,o){let s=r?.querySelector(`.xyflow__viewport`),c=!1;if(!s)return{changes:[],updatedInternals:c};let l=[],u=window.getComputedStyle(s),{m22:d}=new window.DOMMatrixReadOnly(u.transform),f=[];for(let r of e.values()){let e=t.get(r.id);if(!e)continue;if(e.hidden){t.set(e.id,{...e,internals:{...e.internals,handleBounds:void 0}}),c=!0;continue}let s=w0(r.nodeElement),u=e.measured.width!==s.width||e.measured.height!==s.height;if(s.width&&s.height&&(u||!e.internals.handleBounds||r.force)){let p=r.nodeElement.getBoundingClientRect(),m=g0(e.extent)?e.extent:a,{positionAbsolute:h}=e.internals;if(e.parentId&&e.extent===`parent`){let n=t.get(e.parentId);n&&(h=S1(h,s,n))}else m&&(h=x1(h,m,s));let g={...e,measured:s,internals:{...e.internals,positionAbsolute:h,handleBounds:{source:nv(`source`,r.nodeElement,p,d,e.id),target:nv(`target`,r.nodeElement,p,d,e.id)}}};t.set(e.id,g),e.parentId&&dy(g,t,n,{nodeOrigin:i,zIndexMode:o}),c=!0,u&&(l.push({id:e.id,type:`dimensions`,dimensions:s}),e.expandParent&&e.parentId&&f.push({id:e.id,parentId:e.parentId,rect:t0(g,i)}))}}if(f.length>0){let e=my(f,t,n,i);l.push(...e)}return{changes:l,updatedInternals:c}}async function gy({delta:e,panZoom:t,transform:n,translateExtent:r,width:i,height:a}){if(!t||!e.x&&!e.y)return!1;let o=await t.setViewportConstrained({x:n[0]+e.x,y:n[1]+e.y,zoom:n[2]},[[0,0],[i,a]],r);return!!o&&(o.x!==n[0]||o.y!==n[1]||o.k!==n[2])}function _y(e,t,n,r,i,a){let o=i,s=r.get(o)||new Map;r.set(o,s.set(n,t)),o=`${i}-${e}`;let c=r.get(o)||new Map;if(r.set(o,c.set(n,t)),a){o=`${i}-${e}-${a}`;let s=r.get(o)||new Map;r.set(o,s.set(n,t))}}function vy(e,t,n){e.clear(),t.clear();for(let r of n){let{source:n,target:i,sourceHandle:a=null,targetHandle:o=null}=r,s={edgeId:r.id,source:n,target:i,sourceHandle:a,targetHandle:o},c=`${n}-${a}--${i}-${o}`;_y(`source`,s,`${i}-${o}--${n}-${a}`,e,n,a),_y(`target`,s,c,e,i,o),t.set(r.id,r)}}function yy(e,t){if(!e.parentId)return!1;let n=t.get(e.parentId);return n?n.selected?!0:yy(n,t):!1}function by(e,t,n){let r=e;do{if(r?.matches?.(t))return!0;if(r===n)return!1;r=r?.parentElement}while(r);return!1}function xy(e,t,n,r,i){let a=new Map;for(let[o,s]of e)if((i?s.id===r:s.selected||s.id===r)&&(i||!s.parentId||!yy(s,e))&&(s.draggable||t&&s.draggable===void 0)){let t=e.get(o);t&&a.set(o,{id:o,position:t.position||{x:0,y:0},distance:{x:n.x-t.internals.positionAbsolute.x,y:n.y-t.internals.positionAbsolute.y},extent:t.extent,parentId:t.parentId,origin:t.origin,expandParent:t.expandParent,internals:{positionAbsolute:t.internals.positionAbsolute||{x:0,y:0}},measured:{width:t.measured.width??0,height:t.measured.height??0}})}return a}function J({nodeId:e,dragItems:t,nodeLookup:n,dragging:r=!0}){let i=[];for(let[e,a]of t){let t=n.get(e)?.internals.userNode;t&&i.push({...t,position:a.position,dragging:r})}if(!e)return[i[0],i];let a=n.get(e)?.internals.userNode;return[a?{...a,position:t.get(e)?.position||a.position,dragging:r}:i[0],i]}function Sy({dragItems:e,snapGrid:t,x:n,y:r}){let i=e.values().next().value;if(!i)return null;let a={x:n-i.distance.x,y:r-i.distance.y},o=l0(a,t);return{x:o.x-a.x,y:o.y-a.y}}function Y({onNodeMouseDown:e,getStoreItems:t,onDragStart:n,onDrag:r,onDragStop:i}){let a={x:null,y:null},o=0,s=new Map,c=!1,l={x:0,y:0},u=null,d=!1,f=null,p=!1,m=!1,h=null;return{update:function({noDragClassName:g,handleSelector:_,domNode:v,isSelectable:y,nodeId:b,nodeClickDistance:x=0}){f=_u(v);function S({x:e,y:n}){let{nodeLookup:i,nodeExtent:o,snapGrid:c,snapToGrid:l,nodeOrigin:u,onNodeDrag:d,onSelectionDrag:f,onError:p,updateNodePositions:g}=t();a={x:e,y:n};let _=!1,v=s.size>1,y=v&&o?E1(p1(s)):null,x=v&&l?Sy({dragItems:s,snapGrid:c,x:e,y:n}):null;for(let[t,r]of s){if(!i.has(t))continue;let a={x:e-r.distance.x,y:n-r.distance.y};l&&(a=x?{x:Math.round(a.x+x.x),y:Math.round(a.y+x.y)}:l0(a,c));let s=null;if(v&&o&&!r.extent&&y){let{positionAbsolute:e}=r.internals,t=e.x-y.x+o[0][0],n=e.x+r.measured.width-y.x2+o[1][0],i=e.y-y.y+o[0][1],a=e.y+r.measured.height-y.y2+o[1][1];s=[[t,i],[n,a]]}let{position:d,positionAbsolute:f}=v1({nodeId:t,nextPosition:a,nodeLookup:i,nodeExtent:s||o,nodeOrigin:u,onError:p});_=_||r.position.x!==d.x||r.position.y!==d.y,r.position=d,r.internals.positionAbsolute=f}if(m||=_,_&&(g(s,!0),h&&(r||d||!b&&f))){let[e,t]=J({nodeId:b,dragItems:s,nodeLookup:i});r?.(h,s,e,t),d?.(h,e,t),b||f?.(h,t)}}async function C(){if(!u)return;let{transform:e,panBy:n,autoPanSpeed:r,autoPanOnNodeDrag:i}=t();if(!i){c=!1,cancelAnimationFrame(o);return}let[s,d]=w1(l,u,r);(s!==0||d!==0)&&(a.x=(a.x??0)-s/e[2],a.y=(a.y??0)-d/e[2],await n({x:s,y:d})&&S(a)),o=requestAnimationFrame(C)}function w(r){let{nodeLookup:i,multiSelectionActive:o,nodesDraggable:c,transform:l,snapGrid:f,snapToGrid:p,selectNodesOnDrag:m,onNodeDragStart:h,onSelectionDragStart:g,unselectNodesAndEdges:_}=t();d=!0;let v=!!b&&!o&&!i.get(b)?.selected;m&&y||o||!b||i.get(b)?.selected||_(),y&&m&&b&&e?.(b);let x=C0(r.sourceEvent,{transform:l,snapGrid:f,snapToGrid:p,containerBounds:u});if(a=x,s=xy(i,c,x,b,v),s.size>0&&(n||h||!b&&g)){let[e,t]=J({nodeId:b,dragItems:s,nodeLookup:i});n?.(r.sourceEvent,s,e,t),h?.(r.sourceEvent,e,t),b||g?.(r.sourceEvent,t)}}let T=sd().clickDistance(x).on(`start`,e=>{let{domNode:n,nodeDragThreshold:r,transform:i,snapGrid:o,snapToGrid:s}=t();u=n?.getBoundingClientRect()||null,p=!1,m=!1,h=e.sourceEvent,r===0&&w(e),a=C0(e.sourceEvent,{transform:i,snapGrid:o,snapToGrid:s,containerBounds:u}),l=tv(e.sourceEvent,u)}).on(`drag`,e=>{let{autoPanOnNodeDrag:n,transform:r,snapGrid:i,snapToGrid:o,nodeDragThreshold:f,nodeLookup:m}=t(),g=C0(e.sourceEvent,{transform:r,snapGrid:i,snapToGrid:o,containerBounds:u});if(h=e.sourceEvent,(e.sourceEvent.type===`touchmove`&&e.sourceEvent.touches.length>1||b&&!m.has(b))&&(p=!0),!p){if(!c&&n&&d&&(c=!0,C()),!d){let t=tv(e.sourceEvent,u),n=t.x-l.x,r=t.y-l.y;Math.sqrt(n*n+r*r)>f&&w(e)}(a.x!==g.xSnapped||a.y!==g.ySnapped)&&s&&d&&(l=tv(e.sourceEvent,u),S(g))}}).on(`end`,e=>{if(!d||p)p&&s.size>0&&t().updateNodePositions(s,!1);else if(c=!1,d=!1,cancelAnimationFrame(o),s.size>0){let{nodeLookup:n,updateNodePositions:r,onNodeDragStop:a,onSelectionDragStop:o}=t();if(m&&=(r(s,!1),!1),i||a||!b&&o){let[t,r]=J({nodeId:b,dragItems:s,nodeLookup:n,dragging:!1});i?.(e.sourceEvent,s,t,r),a?.(e.sourceEvent,t,r),b||o?.(e.sourceEvent,r)}}}).filter(e=>{let t=e.target;return!e.button&&(!g||!by(t,`.${g}`,v))&&(!_||by(t,_,v))});f.call(T)},destroy:function(){f?.on(`.drag`,null)}}}function X(e,t,n){let r=[],i={x:e.x-n,y:e.y-n,width:n*2,height:n*2};for(let e of t.values())a0(i,t0(e))>0&&r.push(e);return r}var Z=250;function Cy(e,t,n,r){let i=[],a=1/0,o=X(e,n,t+Z);for(let n of o){let o=[...n.internals.handleBounds?.source??[],...n.internals.handleBounds?.target??[]];for(let s of o){if(r.nodeId===s.nodeId&&r.type===s.type&&r.id===s.id)continue;let{x:o,y:c}=wv(n,s,s.position,!0),l=Math.sqrt((o-e.x)**2+(c-e.y)**2);l>t||(l<a?(i=[{...s,x:o,y:c}],a=l):l===a&&i.push({...s,x:o,y:c}))}}if(!i.length)return null;if(i.length>1){let e=r.type===`source`?`target`:`source`;return i.find(t=>t.type===e)??i[0]}return i[0]}function wy(e,t,n,r,i,a=!1){let o=r.get(e);if(!o)return null;let s=i===`strict`?o.internals.handleBounds?.[t]:[...o.internals.handleBounds?.source??[],...o.internals.handleBounds?.target??[]],c=(n?s?.find(e=>e.id===n):s?.[0])??null;return c&&a?{...c,...wv(o,c,c.position,!0)}:c}function Ty(e,t){return e||(t?.classList.contains(`target`)?`target`:t?.classList.contains(`source`)?`source`:null)}var Ey=()=>!0;function e2(e,{handle:t,connectionMode:n,fromNodeId:r,fromHandleId:i,fromType:a,doc:o,lib:s,flowId:c,isValidConnection:l=Ey,nodeLookup:u}){let d=a===`target`,f=t?o.querySelector(`.${s}-flow__handle[data-id="${c}-${t?.nodeId}-${t?.id}-${t?.type}"]`):null,{x:p,y:m}=tv(e),h=o.elementFromPoint(p,m),g=h?.classList.contains(`${s}-flow__handle`)?h:f,_={handleDomNode:g,isValid:!1,connection:null,toHandle:null};if(g){let e=Ty(void 0,g),t=g.getAttribute(`data-nodeid`),a=g.getAttribute(`data-handleid`),o=g.classList.contains(`connectable`),s=g.classList.contains(`connectableend`);if(!t||!e)return _;let c={source:d?t:r,sourceHandle:d?a:i,target:d?r:t,targetHandle:d?i:a};_.connection=c,_.isValid=o&&s&&(n===t1.Strict?d&&e===`source`||!d&&e===`target`:t!==r||a!==i)&&l(c),_.toHandle=wy(t,e,a,u,n,!0)}return _}var t2={onPointerDown:function(e,{connectionMode:t,connectionRadius:n,handleId:r,nodeId:i,edgeUpdaterType:a,isTarget:o,domNode:s,nodeLookup:c,lib:l,autoPanOnConnect:u,flowId:d,panBy:f,cancelConnection:p,onConnectStart:m,onConnect:h,onConnectEnd:g,isValidConnection:_=Ey,onReconnectEnd:v,updateConnection:y,getTransform:b,getFromHandle:x,autoPanSpeed:S,dragThreshold:C=1,handleDomNode:w}){let T=T0(e.target),E=0,D,{x:O,y:k}=tv(e),A=Ty(a,w),j=s?.getBoundingClientRect(),M=!1;if(!j||!A)return;let ee=wy(i,A,r,c,t);if(!ee)return;let N=tv(e,j),te=!1,ne=null,P=!1,re=null;function ie(){if(!u||!j)return;let[e,t]=w1(N,j,S);f({x:e,y:t}),E=requestAnimationFrame(ie)}let F={...ee,nodeId:i,type:A,position:ee.position},ae=c.get(i),oe={inProgress:!0,isValid:null,from:wv(ae,F,K.Left,!0),fromHandle:F,fromPosition:F.position,fromNode:ae,to:N,toHandle:null,toPosition:s1[F.position],toNode:null,pointer:N};function se(){M=!0,y(oe),m?.(e,{nodeId:i,handleId:r,handleType:A})}C===0&&se();function ce(e){if(!M){let{x:t,y:n}=tv(e),r=t-O,i=n-k;if(!(r*r+i*i>C*C))return;se()}if(!x()||!F){le(e);return}let a=b();N=tv(e,j),D=Cy(u0(N,a,!1,[1,1]),n,c,F),te||=(ie(),!0);let s=e2(e,{handle:D,connectionMode:t,fromNodeId:i,fromHandleId:r,fromType:o?`target`:`source`,isValidConnection:_,doc:T,lib:l,flowId:d,nodeLookup:c});re=s.handleDomNode,ne=s.connection,P=function(e,t){let n=null;return t?n=!0:e&&!t&&(n=!1),n}(!!D,s.isValid);let u=c.get(i),f=u?wv(u,F,K.Left,!0):oe.from,p={...oe,from:f,isValid:P,to:s.toHandle&&P?d0({x:s.toHandle.x,y:s.toHandle.y},a):N,toHandle:s.toHandle,toPosition:P&&s.toHandle?s.toHandle.position:s1[F.position],toNode:s.toHandle?c.get(s.toHandle.nodeId):null,pointer:N};y(p),oe=p}function le(e){if(!(`touches`in e&&e.touches.length>0)){if(M){(D||re)&&ne&&P&&h?.(ne);let{inProgress:t,...n}=oe,r={...n,toPosition:oe.toHandle?oe.toPosition:null};g?.(e,r),a&&v?.(e,r)}p(),cancelAnimationFrame(E),te=!1,P=!1,ne=null,re=null,T.removeEventListener(`mousemove`,ce),T.removeEventListener(`mouseup`,le),T.removeEventListener(`touchmove`,ce),T.removeEventListener(`touchend`,le)}}T.addEventListener(`mousemove`,ce),T.addEventListener(`mouseup`,le),T.addEventListener(`touchmove`,ce),T.addEventListener(`touchend`,le)},isValid:e2};function n2({domNode:e,panZoom:t,getTransform:n,getViewScale:r}){let i=_u(e);return{update:function({translateExtent:e,width:a,height:o,zoomStep:s=1,pannable:c=!0,zoomable:l=!0,inversePan:u=!1}){let d=e=>{if(e.sourceEvent.type!==`wheel`||!t)return;let r=n(),i=e.sourceEvent.ctrlKey&&h0()?10:1,a=-e.sourceEvent.deltaY*(e.sourceEvent.deltaMode===1?.05:e.sourceEvent.deltaMode?1:.002)*s,o=r[2]*2**(a*i);t.scaleTo(o)},f=[0,0],p=C_().on(`start`,e=>{(e.sourceEvent.type===`mousedown`||e.sourceEvent.type===`touchstart`)&&(f=[e.sourceEvent.clientX??e.sourceEvent.touches[0].clientX,e.sourceEvent.clientY??e.sourceEvent.touches[0].clientY])}).on(`zoom`,c?i=>{let s=n();if(i.sourceEvent.type!==`mousemove`&&i.sourceEvent.type!==`touchmove`||!t)return;let c=[i.sourceEvent.clientX??i.sourceEvent.touches[0].clientX,i.sourceEvent.clientY??i.sourceEvent.touches[0].clientY],l=[c[0]-f[0],c[1]-f[1]];f=c;let d=r()*Math.max(s[2],Math.log(s[2]))*(u?-1:1),p={x:s[0]-l[0]*d,y:s[1]-l[1]*d},m=[[0,0],[a,o]];t.setViewportConstrained({x:p.x,y:p.y,zoom:s[2]},m,e)}:null).on(`zoom.wheel`,l?d:null);i.call(p,{})},destroy:function(){i.on(`zoom`,null)},pointer:xu}}var r2=e=>({x:e.x,y:e.y,zoom:e.k}),i2=({x:e,y:t,zoom:n})=>p_.translate(e,t).scale(n),a2=(e,t)=>e.target.closest(`.${t}`),o2=(e,t)=>t===2&&Array.isArray(e)&&e.includes(2),s2=e=>((e*=2)<=1?e*e*e:(e-=2)*e*e+2)/2,c2=(e,t=0,n=s2,r=()=>{})=>{let i=typeof t==`number`&&t>0;return i||r(),i?e.transition().duration(t).ease(n).on(`end`,r):e},l2=e=>{let t=e.ctrlKey&&h0()?10:1;return-e.deltaY*(e.deltaMode===1?.05:e.deltaMode?1:.002)*t};function u2({zoomPanValues:e,noWheelClassName:t,d3Selection:n,d3Zoom:r,panOnScrollMode:i,panOnScrollSpeed:a,zoomOnPinch:o,onPanZoomStart:s,onPanZoom:c,onPanZoomEnd:l}){return u=>{if(a2(u,t))return u.ctrlKey&&u.preventDefault(),!1;u.preventDefault(),u.stopImmediatePropagation();let d=n.property(`__zoom`).k||1;if(u.ctrlKey&&o){let e=xu(u),t=d*2**l2(u);r.scaleTo(n,t,e,u);return}let f=u.deltaMode===1?20:1,p=i===n1.Vertical?0:u.deltaX*f,m=i===n1.Horizontal?0:u.deltaY*f;!h0()&&u.shiftKey&&i!==n1.Vertical&&(p=u.deltaY*f,m=0),r.translateBy(n,-(p/d)*a,-(m/d)*a,{internal:!0});let h=r2(n.property(`__zoom`));clearTimeout(e.panScrollTimeout),e.isPanScrolling?c?.(u,h):(e.isPanScrolling=!0,s?.(u,h)),e.panScrollTimeout=setTimeout(()=>{l?.(u,h),e.isPanScrolling=!1},150)}}function d2({noWheelClassName:e,preventScrolling:t,d3ZoomHandler:n}){return function(r,i){let a=r.type===`wheel`,o=!t&&a&&!r.ctrlKey,s=a2(r,e);if(r.ctrlKey&&a&&s&&r.preventDefault(),o||s)return null;r.preventDefault(),n.call(this,r,i)}}function f2({zoomPanValues:e,onDraggingChange:t,onPanZoomStart:n}){return r=>{if(r.sourceEvent?.internal)return;let i=r2(r.transform);e.mouseButton=r.sourceEvent?.button||0,e.isZoomingOrPanning=!0,e.prevViewport=i,r.sourceEvent?.type===`mousedown`&&t(!0),n&&n?.(r.sourceEvent,i)}}function p2({zoomPanValues:e,panOnDrag:t,onPaneContextMenu:n,onTransformChange:r,onPanZoom:i}){return a=>{e.usedRightMouseButton=!!(n&&o2(t,e.mouseButton??0)),a.sourceEvent?.sync||r([a.transform.x,a.transform.y,a.transform.k]),i&&!a.sourceEvent?.internal&&i?.(a.sourceEvent,r2(a.transform))}}function m2({zoomPanValues:e,panOnDrag:t,panOnScroll:n,onDraggingChange:r,onPanZoomEnd:i,onPaneContextMenu:a}){return o=>{if(!o.sourceEvent?.internal&&(e.isZoomingOrPanning=!1,a&&o2(t,e.mouseButton??0)&&!e.usedRightMouseButton&&o.sourceEvent&&a(o.sourceEvent),e.usedRightMouseButton=!1,r(!1),i)){let t=r2(o.transform);e.prevViewport=t,clearTimeout(e.timerId),e.timerId=setTimeout(()=>{i?.(o.sourceEvent,t)},n?150:0)}}}function h2({panActivationKeyPressed:e,zoomActivationKeyPressed:t,zoomOnScroll:n,zoomOnPinch:r,panOnDrag:i,panOnScroll:a,zoomOnDoubleClick:o,userSelectionActive:s,noWheelClassName:c,noPanClassName:l,lib:u,connectionInProgress:d}){return f=>{let p=t||n,m=r&&f.ctrlKey,h=f.type===`wheel`;if(f.button===1&&f.type===`mousedown`&&(a2(f,`${u}-flow__node`)||a2(f,`${u}-flow__edge`)||a2(f,`${u}-flow__selection`)||a2(f,`${u}-flow__nodesselection`)))return!0;if(!i&&!p&&!a&&!o&&!r||s||d&&!h||a2(f,c)&&h||a2(f,l)&&(!h||a&&h&&!t)||!r&&f.ctrlKey&&h)return!1;if(!r&&f.type===`touchstart`&&f.touches?.length>1)return f.preventDefault(),!1;if(!p&&!a&&!m&&h||!i&&(f.type===`mousedown`||f.type===`touchstart`)||Array.isArray(i)&&!i.includes(f.button)&&f.type===`mousedown`)return!1;let g=Array.isArray(i)&&i.includes(f.button)||!f.button||f.button<=1;return(!f.ctrlKey||h||e)&&g}}function g2({domNode:e,minZoom:t,maxZoom:n,translateExtent:r,viewport:i,onPanZoom:a,onPanZoomStart:o,onPanZoomEnd:s,onDraggingChange:c}){let l={isZoomingOrPanning:!1,usedRightMouseButton:!1,prevViewport:{},mouseButton:0,timerId:void 0,panScrollTimeout:void 0,isPanScrolling:!1},u=e.getBoundingClientRect(),d=[[0,0],[u.width,u.height]],f=typeof ResizeObserver<`u`?new ResizeObserver(e=>{let t=e[0];t?.contentRect&&(d=[[0,0],[t.contentRect.width,t.contentRect.height]])}):null;f?.observe(e);let p=C_().extent(()=>d).scaleExtent([t,n]).translateExtent(r),m=_u(e).call(p);v({x:i.x,y:i.y,zoom:b1(i.zoom,t,n)},[[0,0],[u.width,u.height]],r);let h=m.on(`wheel.zoom`),g=m.on(`dblclick.zoom`);p.wheelDelta(l2);async function _(e,t){return m?new Promise(n=>{p?.interpolate(t?.interpolate===`linear`?im:mm).transform(c2(m,t?.duration,t?.ease,()=>n(!0)),e)}):!1}async function v(e,t,n){let r=i2(e),i=p?.constrain()(r,t,n);return i&&await _(i),i}return{update:function({noWheelClassName:e,noPanClassName:t,onPaneContextMenu:n,userSelectionActive:r,panOnScroll:i,panOnDrag:u,panOnScrollMode:d,panOnScrollSpeed:f,preventScrolling:_,zoomOnPinch:v,zoomOnScroll:y,zoomOnDoubleClick:b,panActivationKeyPressed:x=!1,zoomActivationKeyPressed:S,lib:C,onTransformChange:w,connectionInProgress:T,paneClickDistance:E,selectionOnDrag:D}){r&&!l.isZoomingOrPanning&&p.on(`zoom`,null);let O=i&&!S&&!r;p.clickDistance(D?1/0:!s0(E)||E<0?0:E);let k=O?u2({zoomPanValues:l,noWheelClassName:e,d3Selection:m,d3Zoom:p,panOnScrollMode:d,panOnScrollSpeed:f,zoomOnPinch:v,onPanZoomStart:o,onPanZoom:a,onPanZoomEnd:s}):d2({noWheelClassName:e,preventScrolling:_,d3ZoomHandler:h});m.on(`wheel.zoom`,k,{passive:!1});let A=f2({zoomPanValues:l,onDraggingChange:c,onPanZoomStart:o});p.on(`start`,A);let j=p2({zoomPanValues:l,panOnDrag:u,onPaneContextMenu:!!n,onPanZoom:a,onTransformChange:w});p.on(`zoom`,j);let M=m2({zoomPanValues:l,panOnDrag:u,panOnScroll:i,onPaneContextMenu:n,onPanZoomEnd:s,onDraggingChange:c});p.on(`end`,M);let ee=h2({panActivationKeyPressed:x,zoomActivationKeyPressed:S,panOnDrag:u,zoomOnScroll:y,panOnScroll:i,zoomOnDoubleClick:b,zoomOnPinch:v,userSelectionActive:r,noPanClassName:t,noWheelClassName:e,lib:C,connectionInProgress:T});p.filter(ee),b?m.on(`dblclick.zoom`,g):m.on(`dblclick.zoom`,null)},destroy:function(){p.on(`zoom`,null),f?.disconnect()},setViewport:async function(e,t){let n=i2(e);return await _(n,t),n},setViewportConstrained:v,getViewport:function(){let e=m?m_(m.node()):{x:0,y:0,k:1};return{x:e.x,y:e.y,zoom:e.k}},scaleTo:async function(e,t){return m?new Promise(n=>{p?.interpolate(t?.interpolate===`linear`?im:mm).scaleTo(c2(m,t?.duration,t?.ease,()=>n(!0)),e)}):!1},scaleBy:async function(e,t){return m?new Promise(n=>{p?.interpolate(t?.interpolate===`linear`?im:mm).scaleBy(c2(m,t?.duration,t?.ease,()=>n(!0)),e)}):!1},setScaleExtent:function(e){p?.scaleExtent(e)},setTranslateExtent:function(e){p?.translateExtent(e)},syncViewport:function(e){if(m){let t=i2(e),n=m.property(`__zoom`);(n.k!==e.zoom||n.x!==e.x||n.y!==e.y)&&p?.transform(m,t,null,{sync:!0})}},setClickDistance:function(e){let t=!s0(e)||e<0?0:e;p?.clickDistance(t)}}}var _2;{let e=_2||={};e.Line=`line`,e.Handle=`handle`}function v2({width:e,prevWidth:t,height:n,prevHeight:r,affectsX:i,affectsY:a}){let o=e-t,s=n-r,c=[o>0?1:o<0?-1:0,s>0?1:s<0?-1:0];return o&&i&&(c[0]*=-1),s&&a&&(c[1]*=-1),c}function y2(e){return{isHorizontal:e.includes(`right`)||e.includes(`left`),isVertical:e.includes(`bottom`)||e.includes(`top`),affectsX:e.includes(`left`),affectsY:e.includes(`top`)}}function b2(e,t){return Math.max(0,t-e)}function x2(e,t){return Math.max(0,e-t)}function S2(e,t,n){return Math.max(0,t-e,e-n)}function C2(e,t){return e?!t:t}function w2(e,t,n,r,i,a,o,s){let{affectsX:c,affectsY:l}=t,{isHorizontal:u,isVertical:d}=t,f=u&&d,{xSnapped:p,ySnapped:m}=n,{minWidth:h,maxWidth:g,minHeight:_,maxHeight:v}=r,{x:y,y:b,width:x,height:S,aspectRatio:C}=e,w=Math.floor(u?p-e.pointerX:0),T=Math.floor(d?m-e.pointerY:0),E=x+(c?-w:w),D=S+(l?-T:T),O=-a[0]*x,k=-a[1]*S,A=S2(E,h,g),j=S2(D,_,v);if(o){let e=0,t=0;c&&w<0?e=b2(y+w+O,o[0][0]):!c&&w>0&&(e=x2(y+E+O,o[1][0])),l&&T<0?t=b2(b+T+k,o[0][1]):!l&&T>0&&(t=x2(b+D+k,o[1][1])),A=Math.max(A,e),j=Math.max(j,t)}if(s){let e=0,t=0;c&&w>0?e=x2(y+w,s[0][0]):!c&&w<0&&(e=b2(y+E,s[1][0])),l&&T>0?t=x2(b+T,s[0][1]):!l&&T<0&&(t=b2(b+D,s[1][1])),A=Math.max(A,e),j=Math.max(j,t)}if(i){if(u){let e=S2(E/C,_,v)*C;if(A=Math.max(A,e),o){let e=0;e=!c&&!l||c&&!l&&f?x2(b+k+E/C,o[1][1])*C:b2(b+k+(c?w:-w)/C,o[0][1])*C,A=Math.max(A,e)}if(s){let e=0;e=!c&&!l||c&&!l&&f?b2(b+E/C,s[1][1])*C:x2(b+(c?w:-w)/C,s[0][1])*C,A=Math.max(A,e)}}if(d){let e=S2(D*C,h,g)/C;if(j=Math.max(j,e),o){let e=0;e=!c&&!l||l&&!c&&f?x2(y+D*C+O,o[1][0])/C:b2(y+(l?T:-T)*C+O,o[0][0])/C,j=Math.max(j,e)}if(s){let e=0;e=!c&&!l||l&&!c&&f?b2(y+D*C,s[1][0])/C:x2(y+(l?T:-T)*C,s[0][0])/C,j=Math.max(j,e)}}}T+=T<0?j:-j,w+=w<0?A:-A,i&&(f?E>D*C?T=(C2(c,l)?-w:w)/C:w=(C2(c,l)?-T:T)*C:u?(T=w/C,l=c):(w=T*C,c=l));let M=c?y+w:y,ee=l?b+T:b;return{width:x+(c?-w:w),height:S+(l?-T:T),x:a[0]*w*(c?-1:1)+M,y:a[1]*T*(l?-1:1)+ee}}var T2={width:0,height:0,x:0,y:0},E2={...T2,pointerX:0,pointerY:0,aspectRatio:1};function e4(e,t,n){let r=t.position.x+e.position.x,i=t.position.y+e.position.y,a=e.measured.width??0,o=e.measured.height??0,s=n[0]*a,c=n[1]*o;return[[r-s,i-c],[r+a-s,i+o-c]]}function t4({domNode:e,nodeId:t,getStoreItems:n,onChange:r,onEnd:i}){let a=_u(e),o={controlDirection:y2(`bottom-right`),boundaries:{minWidth:0,minHeight:0,maxWidth:Number.MAX_VALUE,maxHeight:Number.MAX_VALUE},resizeDirection:void 0,keepAspectRatio:!1};return{update:function({controlPosition:e,boundaries:s,keepAspectRatio:c,resizeDirection:l,onResizeStart:u,onResize:d,onResizeEnd:f,shouldResize:p}){let m={...T2},h={...E2};o={boundaries:s,resizeDirection:l,keepAspectRatio:c,controlDirection:y2(e)};let g,_=null,v=[],y,b,x,S=sd().on(`start`,e=>{let{nodeLookup:r,transform:i,snapGrid:a,snapToGrid:o,nodeOrigin:s,paneDomNode:c}=n();if(!(g=r.get(t)))return;_=c?.getBoundingClientRect()??null;let{xSnapped:l,ySnapped:d}=C0(e.sourceEvent,{transform:i,snapGrid:a,snapToGrid:o,containerBounds:_});m={width:g.measured.width??0,height:g.measured.height??0,x:g.position.x??0,y:g.position.y??0},h={...m,pointerX:l,pointerY:d,aspectRatio:m.width/m.height},y=void 0,b=g0(g.extent)?g.extent:void 0,g.parentId&&(g.extent===`parent`||g.expandParent)&&(y=r.get(g.parentId)),y&&g.extent===`parent`&&(b=[[0,0],[y.measured.width,y.measured.height]]),v=[],x=void 0;for(let[e,n]of r)if(n.parentId===t&&(v.push({id:e,position:{...n.position},extent:n.extent}),n.extent===`parent`||n.expandParent)){let e=e4(n,g,n.origin??s);x=x?[[Math.min(e[0][0],x[0][0]),Math.min(e[0][1],x[0][1])],[Math.max(e[1][0],x[1][0]),Math.max(e[1][1],x[1][1])]]:e}u?.(e,{...m})}).on(`drag`,e=>{let{transform:t,snapGrid:i,snapToGrid:a,nodeOrigin:s}=n(),c=C0(e.sourceEvent,{transform:t,snapGrid:i,snapToGrid:a,containerBounds:_}),l=[];if(!g)return;let{x:u,y:f,width:S,height:C}=m,w={},T=g.origin??s,{width:E,height:D,x:O,y:k}=w2(h,o.controlDirection,c,o.boundaries,o.keepAspectRatio,T,b,x),A=E!==S,j=D!==C,M=O!==u&&A,ee=k!==f&&j;if(!M&&!ee&&!A&&!j)return;let N={prevValues:{...m},startX:h.x,startY:h.y,childNodes:v.map(e=>({...e,position:{...e.position}}))};if((M||ee||T[0]===1||T[1]===1)&&(w.x=M?O:m.x,w.y=ee?k:m.y,m.x=w.x,m.y=w.y,v.length>0)){let e=O-u,t=k-f;for(let n of v)n.position={x:n.position.x-e+T[0]*(E-S),y:n.position.y-t+T[1]*(D-C)},l.push(n)}if((A||j)&&(w.width=A&&(!o.resizeDirection||o.resizeDirection===`horizontal`)?E:m.width,w.height=j&&(!o.resizeDirection||o.resizeDirection===`vertical`)?D:m.height,m.width=w.width,m.height=w.height),y&&g.expandParent){let e=T[0]*(w.width??0);w.x&&w.x<e&&(m.x=e,h.x-=w.x-e);let t=T[1]*(w.height??0);w.y&&w.y<t&&(m.y=t,h.y-=w.y-t)}let te=v2({width:m.width,prevWidth:S,height:m.height,prevHeight:C,affectsX:o.controlDirection.affectsX,affectsY:o.controlDirection.affectsY}),ne={...m,direction:te};p?.(e,ne)===!1?(m=N.prevValues,h.x=N.startX,h.y=N.startY,v.forEach((e,t)=>{e.position=N.childNodes[t].position})):(d?.(e,ne),r(w,l))}).on(`end`,e=>{f?.(e,{...m}),i?.({...m})});a.call(S)},destroy:function(){a.on(`.drag`,null)}}}var n4=o((e=>{var t=u(),n=typeof Object.is==`function`?Object.is:function(e,t){return e===t&&(e!==0||1/e==1/t)||e!==e&&t!==t},r=t.useState,i=t.useEffect,a=t.useLayoutEffect,o=t.useDebugValue;function s(e){var t=e.getSnapshot;e=e.value;try{var r=t();return!n(e,r)}catch{return!0}}var c=typeof window>`u`||window.document===void 0||window.document.createElement===void 0?function(e,t){return t()}:function(e,t){var n=t(),c=r({inst:{value:n,getSnapshot:t}}),l=c[0].inst,u=c[1];return a(function(){l.value=n,l.getSnapshot=t,s(l)&&u({inst:l})},[e,n,t]),i(function(){return s(l)&&u({inst:l}),e(function(){s(l)&&u({inst:l})})},[e]),o(n),n};e.useSyncExternalStore=t.useSyncExternalStore===void 0?c:t.useSyncExternalStore})),r4=o(((e,t)=>{t.exports=n4()})),i4=o((e=>{var t=u(),n=r4(),r=typeof Object.is==`function`?Object.is:function(e,t){return e===t&&(e!==0||1/e==1/t)||e!==e&&t!==t},i=n.useSyncExternalStore,a=t.useRef,o=t.useEffect,s=t.useMemo,c=t.useDebugValue;e.useSyncExternalStoreWithSelector=function(e,t,n,l,u){var d=a(null);if(d.current===null){var f={hasValue:!1,value:null};d.current=f}else f=d.current;d=s(function(){function e(e){if(!i){if(i=!0,a=e,e=l(e),u!==void 0&&f.hasValue){var t=f.value;if(u(t,e))return o=t}return o=e}if(t=o,r(a,e))return t;var n=l(e);return u!==void 0&&u(t,n)?(a=e,t):(a=e,o=n)}var i=!1,a,o,s=n===void 0?null:n;return[function(){return e(t())},s===null?void 0:function(){return e(s())}]},[t,n,l,u]);var p=i(e,d[0],d[1]);return o(function(){f.hasValue=!0,f.value=p},[p]),c(p),p}})),a4=c(o(((e,t)=>{t.exports=i4()}))(),1),o4=e=>{let t,n=new Set,r=(e,r)=>{let i=typeof e==`function`?e(t):e;if(!Object.is(i,t)){let e=t;t=r??(typeof i!=`object`||!i)?i:Object.assign({},t,i),n.forEach(n=>n(t,e))}},i=()=>t,a={setState:r,getState:i,getInitialState:()=>o,subscribe:e=>(n.add(e),()=>n.delete(e)),destroy:()=>{console.warn("[DEPRECATED] The `destroy` method will be unsupported in a future version. Instead use unsubscribe function returned by subscribe. Everything will be garbage-collected if store is garbage-collected."),n.clear()}},o=t=e(r,i,a);return a},s4=e=>e?o4(e):o4,{useDebugValue:c4}=d.default,{useSyncExternalStoreWithSelector:l4}=a4.default,u4=e=>e;function d4(e,t=u4,n){let r=l4(e.subscribe,e.getState,e.getServerState||e.getInitialState,t,n);return c4(r),r}var f4=(e,t)=>{let n=s4(e),r=(e,r=t)=>d4(n,e,r);return Object.assign(r,n),r},p4=(e,t)=>e?f4(e,t):f4;function m4(e,t){if(Object.is(e,t))return!0;if(typeof e!=`object`||!e||typeof t!=`object`||!t)return!1;if(e instanceof Map&&t instanceof Map){if(e.size!==t.size)return!1;for(let[n,r]of e)if(!Object.is(r,t.get(n)))return!1;return!0}if(e instanceof Set&&t instanceof Set){if(e.size!==t.size)return!1;for(let n of e)if(!t.has(n))return!1;return!0}let n=Object.keys(e);if(n.length!==Object.keys(t).length)return!1;for(let r of n)if(!Object.prototype.hasOwnProperty.call(t,r)||!Object.is(e[r],t[r]))return!1;return!0}Et();var h4=f.createContext(null),g4=h4.Provider,_4=w_.error001(`react`);function Q(e,t){let n=f.useContext(h4);if(n===null)throw Error(_4);return d4(n,e,t)}function v4(){let e=f.useContext(h4);if(e===null)throw Error(_4);return f.useMemo(()=>({getState:e.getState,setState:e.setState,subscribe:e.subscribe}),[e])}var y4={display:`none`},b4={position:`absolute`,width:1,height:1,margin:-1,border:0,padding:0,overflow:`hidden`,clip:`rect(0px, 0px, 0px, 0px)`,clipPath:`inset(100%)`},x4=`react-flow__node-desc`,S4=`react-flow__edge-desc`,C4=`react-flow__aria-live`,w4=e=>e.ariaLiveMessage,T4=e=>e.ariaLabelConfig;function E4({rfId:e}){let t=Q(w4);return g.jsx(`div`,{id:`${C4}-${e}`,"aria-live":`assertive`,"aria-atomic":`true`,style:b4,children:t})}function e3({rfId:e,disableKeyboardA11y:t}){let n=Q(T4);return g.jsxs(g.Fragment,{children:[g.jsx(`div`,{id:`${x4}-${e}`,style:y4,children:t?n[`node.a11yDescription.default`]:n[`node.a11yDescription.keyboardDisabled`]}),g.jsx(`div`,{id:`${S4}-${e}`,style:y4,children:n[`edge.a11yDescription.default`]}),!t&&g.jsx(E4,{rfId:e})]})}var t3=f.forwardRef(({position:e=`top-left`,children:t,className:n,style:r,...i},a)=>{let o=`${e}`.split(`-`);return g.jsx(`div`,{className:ec([`react-flow__panel`,n,...o]),style:r,ref:a,...i,children:t})});t3.displayName=`Panel`;var n3=`https://reactflow.dev?utm_source=attribution`;function r3({proOptions:e,position:t=`bottom-right`}){return f.useEffect(()=>{},[]),e?.hideAttribution?null:g.jsx(t3,{position:t,className:`react-flow__attribution`,"data-message":`Please only hide this attribution when you are subscribed to React Flow Pro: ${n3}`,children:g.jsx(`a`,{href:n3,target:`_blank`,rel:`noopener noreferrer`,"aria-label":`React Flow attribution`,children:`React Flow`})})}var i3=e=>{let t=[],n=[];for(let[,n]of e.nodeLookup)n.selected&&t.push(n.internals.userNode);for(let[,t]of e.edgeLookup)t.selected&&n.push(t);return{selectedNodes:t,selectedEdges:n}},a3=e=>e.id;function o3(e,t){return m4(e.selectedNodes.map(a3),t.selectedNodes.map(a3))&&m4(e.selectedEdges.map(a3),t.selectedEdges.map(a3))}function s3({onSelectionChange:e}){let t=v4(),{selectedNodes:n,selectedEdges:r}=Q(i3,o3);return f.useEffect(()=>{let i={nodes:n,edges:r};e?.(i),t.getState().onSelectionChangeHandlers.forEach(e=>e(i))},[n,r,e]),null}var c3=e=>!!e.onSelectionChangeHandlers;function l3({onSelectionChange:e}){let t=Q(c3);return e||t?g.jsx(s3,{onSelectionChange:e}):null}var u3=[0,0],d3={x:0,y:0,zoom:1},f3=[...`nodes.edges.defaultNodes.defaultEdges.onConnect.onConnectStart.onConnectEnd.onClickConnectStart.onClickConnectEnd.nodesDraggable.autoPanOnNodeFocus.nodesConnectable.nodesFocusable.edgesFocusable.edgesReconnectable.elevateNodesOnSelect.elevateEdgesOnSelect.minZoom.maxZoom.nodeExtent.onNodesChange.onEdgesChange.elementsSelectable.connectionMode.snapGrid.snapToGrid.translateExtent.connectOnClick.defaultEdgeOptions.fitView.fitViewOptions.onNodesDelete.onEdgesDelete.onDelete.onNodeDrag.onNodeDragStart.onNodeDragStop.onSelectionDrag.onSelectionDragStart.onSelectionDragStop.onMoveStart.onMove.onMoveEnd.noPanClassName.nodeOrigin.autoPanOnConnect.autoPanOnNodeDrag.onError.connectionRadius.isValidConnection.selectNodesOnDrag.nodeDragThreshold.connectionDragThreshold.onBeforeDelete.debug.autoPanSpeed.ariaLabelConfig.zIndexMode`.split(`.`),`rfId`],p3=e=>({setNodes:e.setNodes,setEdges:e.setEdges,setMinZoom:e.setMinZoom,setMaxZoom:e.setMaxZoom,setTranslateExtent:e.setTranslateExtent,setNodeExtent:e.setNodeExtent,reset:e.reset,setDefaultNodesAndEdges:e.setDefaultNodesAndEdges}),m3={translateExtent:T_,nodeOrigin:u3,minZoom:.5,maxZoom:2,elementsSelectable:!0,noPanClassName:`nopan`,rfId:`1`};function h3(e){let{setNodes:t,setEdges:n,setMinZoom:r,setMaxZoom:i,setTranslateExtent:a,setNodeExtent:o,reset:s,setDefaultNodesAndEdges:c}=Q(p3,m4),l=v4();f.useEffect(()=>(c(e.defaultNodes,e.defaultEdges),()=>{u.current=m3,s()}),[]);let u=f.useRef(m3);return f.useEffect(()=>{for(let s of f3){let c=e[s];c!==u.current[s]&&e[s]!==void 0&&(s===`nodes`?t(c):s===`edges`?n(c):s===`minZoom`?r(c):s===`maxZoom`?i(c):s===`translateExtent`?a(c):s===`nodeExtent`?o(c):s===`ariaLabelConfig`?l.setState({ariaLabelConfig:x0(c)}):s===`fitView`?l.setState({fitViewQueued:c}):s===`fitViewOptions`?l.setState({fitViewOptions:c}):l.setState({[s]:c}))}u.current=e},f3.map(t=>e[t])),null}function g3(){return typeof window>`u`||!window.matchMedia?null:window.matchMedia(`(prefers-color-scheme: dark)`)}function _3(e){let[t,n]=f.useState(e===`system`?null:e);return f.useEffect(()=>{if(e!==`system`){n(e);return}let t=g3(),r=()=>n(t?.matches?`dark`:`light`);return r(),t?.addEventListener(`change`,r),()=>{t?.removeEventListener(`change`,r)}},[e]),t===null?g3()?.matches?`dark`:`light`:t}var v3=typeof document<`u`?document:null;function y3(e=null,t={target:v3,actInsideInputWithModifier:!0}){let[n,r]=f.useState(!1),i=f.useRef(!1),a=f.useRef(new Set([])),[o,s]=f.useMemo(()=>{if(e!==null){let t=(Array.isArray(e)?e:[e]).filter(e=>typeof e==`string`).map(e=>e.replace(/\+/g,`
`).replace(`

`,`
+`).split(`
`));return[t,t.reduce((e,t)=>e.concat(...t),[])]}return[[],[]]},[e]);return f.useEffect(()=>{let n=t?.target??v3,c=t?.actInsideInputWithModifier??!0;if(e!==null){let e=e=>{if(i.current=e.ctrlKey||e.metaKey||e.shiftKey||e.altKey,(!i.current||i.current&&!c)&&q(e))return!1;let n=x3(e.code,s);if(a.current.add(e[n]),b3(o,a.current,!1)){let n=e.composedPath?.()?.[0]||e.target,a=n?.nodeName===`BUTTON`||n?.nodeName===`A`;t.preventDefault!==!1&&(i.current||!a)&&e.preventDefault(),r(!0)}},l=e=>{let t=x3(e.code,s);b3(o,a.current,!0)?(r(!1),a.current.clear()):a.current.delete(e[t]),e.key===`Meta`&&a.current.clear(),i.current=!1},u=()=>{a.current.clear(),r(!1)};return n?.addEventListener(`keydown`,e),n?.addEventListener(`keyup`,l),window.addEventListener(`blur`,u),window.addEventListener(`contextmenu`,u),()=>{n?.removeEventListener(`keydown`,e),n?.removeEventListener(`keyup`,l),window.removeEventListener(`blur`,u),window.removeEventListener(`contextmenu`,u)}}},[e,r]),n}function b3(e,t,n){return e.filter(e=>n||e.length===t.size).some(e=>e.every(e=>t.has(e)))}function x3(e,t){return t.includes(e)?`code`:`key`}var S3=()=>{let e=v4();return f.useMemo(()=>({zoomIn:async t=>{let{panZoom:n}=e.getState();return n?n.scaleBy(1.2,t):!1},zoomOut:async t=>{let{panZoom:n}=e.getState();return n?n.scaleBy(1/1.2,t):!1},zoomTo:async(t,n)=>{let{panZoom:r}=e.getState();return r?r.scaleTo(t,n):!1},getZoom:()=>e.getState().transform[2],setViewport:async(t,n)=>{let{transform:[r,i,a],panZoom:o}=e.getState();return o?(await o.setViewport({x:t.x??r,y:t.y??i,zoom:t.zoom??a},n),!0):!1},getViewport:()=>{let[t,n,r]=e.getState().transform;return{x:t,y:n,zoom:r}},setCenter:async(t,n,r)=>e.getState().setCenter(t,n,r),fitBounds:async(t,n)=>{let{width:r,height:i,minZoom:a,maxZoom:o,panZoom:s}=e.getState(),c=m0(t,r,i,a,o,n?.padding??.1);return s?(await s.setViewport(c,{duration:n?.duration,ease:n?.ease,interpolate:n?.interpolate}),!0):!1},screenToFlowPosition:(t,n={})=>{let{transform:r,snapGrid:i,snapToGrid:a,domNode:o}=e.getState();if(!o)return t;let{x:s,y:c}=o.getBoundingClientRect(),l={x:t.x-s,y:t.y-c},u=n.snapGrid??i;return u0(l,r,n.snapToGrid??a,u)},flowToScreenPosition:t=>{let{transform:n,domNode:r}=e.getState();if(!r)return t;let{x:i,y:a}=r.getBoundingClientRect(),o=d0(t,n);return{x:o.x+i,y:o.y+a}}}),[])};function C3(e,t){let n=[],r=new Map,i=[];for(let t of e)if(t.type===`add`)i.push(t);else if(t.type===`remove`||t.type===`replace`)r.set(t.id,[t]);else{let e=r.get(t.id);e?e.push(t):r.set(t.id,[t])}for(let e of t){let t=r.get(e.id);if(!t){n.push(e);continue}if(t[0].type===`remove`)continue;if(t[0].type===`replace`){n.push({...t[0].item});continue}let i={...e};for(let e of t)w3(e,i);n.push(i)}return i.length&&i.forEach(e=>{e.index===void 0?n.push({...e.item}):n.splice(e.index,0,{...e.item})}),n}function w3(e,t){switch(e.type){case`select`:t.selected=e.selected;break;case`position`:e.position!==void 0&&(t.position=e.position),e.dragging!==void 0&&(t.dragging=e.dragging);break;case`dimensions`:e.dimensions!==void 0&&(t.measured={...e.dimensions},e.setAttributes&&((e.setAttributes===!0||e.setAttributes===`width`)&&(t.width=e.dimensions.width),e.setAttributes===!0||e.setAttributes===`height`)&&(t.height=e.dimensions.height)),typeof e.resizing==`boolean`&&(t.resizing=e.resizing)}}function T3(e,t){return{id:e,type:`select`,selected:t}}function E3(e,t=new Set){let n=[];for(let[r,i]of e){let e=t.has(r);(i.selected!==void 0||e)&&i.selected!==e&&n.push(T3(i.id,e))}return n}function e6({items:e=[],lookup:t}){let n=[],r=new Map(e.map(e=>[e.id,e]));for(let[r,i]of e.entries()){let e=t.get(i.id),a=e?.internals?.userNode??e;a!==void 0&&a!==i&&n.push({id:i.id,item:i,type:`replace`}),a===void 0&&n.push({item:i,type:`add`,index:r})}for(let[e]of t)r.get(e)===void 0&&n.push({id:e,type:`remove`});return n}function t6(e){return{id:e.id,type:`remove`}}var n6=c0(`React Flow`,`https://reactflow.dev/`);function r6(e,t,n={}){return fv(e,t,{...n,onError:n.onError??n6})}var i6=e=>l1(e),a6=e=>c1(e);function o6(e){return f.forwardRef(e)}var s6=typeof window<`u`?f.useLayoutEffect:f.useEffect;function $(e){let[t,n]=f.useState(BigInt(0)),[r]=f.useState(()=>c6(()=>n(e=>e+BigInt(1))));return s6(()=>{let t=r.get();t.length&&(e(t),r.reset())},[t]),r}function c6(e){let t=[];return{get:()=>t,reset:()=>{t=[]},push:n=>{t.push(n),e()}}}var l6=f.createContext(null);function u6({children:e}){let t=v4(),n=$(f.useCallback(e=>{let{nodes:n=[],setNodes:r,hasDefaultNodes:i,onNodesChange:a,nodeLookup:o,fitViewQueued:s,onNodesChangeMiddlewareMap:c}=t.getState(),l=n;for(let t of e)l=typeof t==`function`?t(l):t;let u=e6({items:l,lookup:o});for(let e of c.values())u=e(u);i&&r(l),u.length>0?a?.(u):s&&window.requestAnimationFrame(()=>{let{fitViewQueued:e,nodes:n,setNodes:r}=t.getState();e&&r(n)})},[])),r=$(f.useCallback(e=>{let{edges:n=[],setEdges:r,hasDefaultEdges:i,onEdgesChange:a,edgeLookup:o}=t.getState(),s=n;for(let t of e)s=typeof t==`function`?t(s):t;i?r(s):a&&a(e6({items:s,lookup:o}))},[])),i=f.useMemo(()=>({nodeQueue:n,edgeQueue:r}),[]);return g.jsx(l6.Provider,{value:i,children:e})}function d6(){let e=f.useContext(l6);if(!e)throw Error(`useBatchContext must be used within a BatchProvider`);return e}var f6=e=>!!e.panZoom;function p6(){let e=S3(),t=v4(),n=d6(),r=Q(f6),i=f.useMemo(()=>{let e=e=>t.getState().nodeLookup.get(e),r=e=>{n.nodeQueue.push(e)},i=e=>{n.edgeQueue.push(e)},a=e=>{let{nodeLookup:n,nodeOrigin:r}=t.getState(),i=i6(e)?e:n.get(e.id),a=i.parentId?y0(i.position,i.measured,i.parentId,n,r):i.position;return t0({...i,position:a,width:i.measured?.width??i.width,height:i.measured?.height??i.height},i.parentId?void 0:r)},o=(e,t,n={replace:!1})=>{r(r=>r.map(r=>{if(r.id===e){let e=typeof t==`function`?t(r):t;return n.replace&&i6(e)?e:{...r,...e}}return r}))},s=(e,t,n={replace:!1})=>{i(r=>r.map(r=>{if(r.id===e){let e=typeof t==`function`?t(r):t;return n.replace&&a6(e)?e:{...r,...e}}return r}))};return{getNodes:()=>t.getState().nodes.map(e=>({...e})),getNode:t=>e(t)?.internals.userNode,getInternalNode:e,getEdges:()=>{let{edges:e=[]}=t.getState();return e.map(e=>({...e}))},getEdge:e=>t.getState().edgeLookup.get(e),setNodes:r,setEdges:i,addNodes:e=>{let t=Array.isArray(e)?e:[e];n.nodeQueue.push(e=>[...e,...t])},addEdges:e=>{let t=Array.isArray(e)?e:[e];n.edgeQueue.push(e=>[...e,...t])},toObject:()=>{let{nodes:e=[],edges:n=[],transform:r}=t.getState(),[i,a,o]=r;return{nodes:e.map(e=>({...e})),edges:n.map(e=>({...e})),viewport:{x:i,y:a,zoom:o}}},deleteElements:async({nodes:e=[],edges:n=[]})=>{let{nodes:r,edges:i,onNodesDelete:a,onEdgesDelete:o,triggerNodeChanges:s,triggerEdgeChanges:c,onDelete:l,onBeforeDelete:u}=t.getState(),{nodes:d,edges:f}=await y1({nodesToRemove:e,edgesToRemove:n,nodes:r,edges:i,onBeforeDelete:u}),p=f.length>0,m=d.length>0;if(p){let e=f.map(t6);o?.(f),c(e)}if(m){let e=d.map(t6);a?.(d),s(e)}return(m||p)&&l?.({nodes:d,edges:f}),{deletedNodes:d,deletedEdges:f}},getIntersectingNodes:(e,n=!0,r)=>{let i=o0(e),o=i?e:a(e),s=r!==void 0;if(!o)return[];let{nodeOrigin:c}=t.getState();return(r||t.getState().nodes).filter(r=>{let a=t.getState().nodeLookup.get(r.id);if(a&&!i&&(r.id===e.id||!a.internals.positionAbsolute))return!1;let l=t0(s?r:a,c),u=a0(l,o);return n&&u>0||u>=l.width*l.height||u>=o.width*o.height})},isNodeIntersecting:(e,t,n=!0)=>{let r=o0(e)?e:a(e);if(!r)return!1;let i=a0(r,t);return n&&i>0||i>=t.width*t.height||i>=r.width*r.height},updateNode:o,updateNodeData:(e,t,n={replace:!1})=>{o(e,e=>{let r=typeof t==`function`?t(e):t;return n.replace?{...e,data:r}:{...e,data:{...e.data,...r}}},n)},updateEdge:s,updateEdgeData:(e,t,n={replace:!1})=>{s(e,e=>{let r=typeof t==`function`?t(e):t;return n.replace?{...e,data:r}:{...e,data:{...e.data,...r}}},n)},getNodesBounds:e=>{let{nodeLookup:n,nodeOrigin:r}=t.getState();return f1(e,{nodeLookup:n,nodeOrigin:r})},getHandleConnections:({type:e,id:n,nodeId:r})=>Array.from(t.getState().connectionLookup.get(`${r}-${e}${n?`-${n}`:``}`)?.values()??[]),getNodeConnections:({type:e,handleId:n,nodeId:r})=>Array.from(t.getState().connectionLookup.get(`${r}${e?n?`-${e}-${n}`:`-${e}`:``}`)?.values()??[]),fitView:async e=>{let r=t.getState().fitViewResolver??function(){let e,t;return{promise:new Promise((n,r)=>{e=n,t=r}),resolve:e,reject:t}}();return t.setState({fitViewQueued:!0,fitViewOptions:e,fitViewResolver:r}),n.nodeQueue.push(e=>[...e]),r.promise}}},[]);return f.useMemo(()=>({...i,...e,viewportInitialized:r}),[r])}var m6=e=>e.selected,h6=typeof window<`u`?window:void 0;function g6({deleteKeyCode:e,multiSelectionKeyCode:t}){let n=v4(),{deleteElements:r}=p6(),i=y3(e,{actInsideInputWithModifier:!1}),a=y3(t,{target:h6});f.useEffect(()=>{if(i){let{edges:e,nodes:t}=n.getState();r({nodes:t.filter(m6),edges:e.filter(m6)}),n.setState({nodesSelectionActive:!1})}},[i]),f.useEffect(()=>{n.setState({multiSelectionActive:a})},[a])}function _6(e){let t=v4();f.useEffect(()=>{let n=()=>{if(!e.current||!(e.current.checkVisibility?.()??!0))return!1;let n=w0(e.current);(n.height===0||n.width===0)&&t.getState().onError?.(`004`,w_.error004()),t.setState({width:n.width||500,height:n.height||500})};if(e.current){n(),window.addEventListener(`resize`,n);let t=new ResizeObserver(()=>n());return t.observe(e.current),()=>{window.removeEventListener(`resize`,n),t.disconnect()}}},[])}var v6={position:`absolute`,width:`100%`,height:`100%`,top:0,left:0},y6=e=>({userSelectionActive:e.userSelectionActive,lib:e.lib,connectionInProgress:e.connection.inProgress});function b6({onPaneContextMenu:e,zoomOnScroll:t=!0,zoomOnPinch:n=!0,panOnScroll:r=!1,panActivationKeyPressed:i,panOnScrollSpeed:a=.5,panOnScrollMode:o=n1.Free,zoomOnDoubleClick:s=!0,panOnDrag:c=!0,defaultViewport:l,translateExtent:u,minZoom:d,maxZoom:p,zoomActivationKeyCode:m,preventScrolling:h=!0,children:_,noWheelClassName:v,noPanClassName:y,onViewportChange:b,isControlledViewport:x,paneClickDistance:S,selectionOnDrag:C}){let w=v4(),T=f.useRef(null),{userSelectionActive:E,lib:D,connectionInProgress:O}=Q(y6,m4),k=y3(m),A=f.useRef();_6(T);let j=f.useCallback(e=>{b?.({x:e[0],y:e[1],zoom:e[2]}),x||w.setState({transform:e})},[b,x]);return f.useEffect(()=>{if(T.current){A.current=g2({domNode:T.current,minZoom:d,maxZoom:p,translateExtent:u,viewport:l,onDraggingChange:e=>w.setState(t=>t.paneDragging===e?t:{paneDragging:e}),onPanZoomStart:(e,t)=>{let{onViewportChangeStart:n,onMoveStart:r}=w.getState();r?.(e,t),n?.(t)},onPanZoom:(e,t)=>{let{onViewportChange:n,onMove:r}=w.getState();r?.(e,t),n?.(t)},onPanZoomEnd:(e,t)=>{let{onViewportChangeEnd:n,onMoveEnd:r}=w.getState();r?.(e,t),n?.(t)}});let{x:e,y:t,zoom:n}=A.current.getViewport();return w.setState({panZoom:A.current,transform:[e,t,n],domNode:T.current.closest(`.react-flow`)}),()=>{A.current?.destroy()}}},[]),f.useEffect(()=>{A.current?.update({onPaneContextMenu:e,zoomOnScroll:t,zoomOnPinch:n,panOnScroll:r,panActivationKeyPressed:i,panOnScrollSpeed:a,panOnScrollMode:o,zoomOnDoubleClick:s,panOnDrag:c,zoomActivationKeyPressed:k,preventScrolling:h,noPanClassName:y,userSelectionActive:E,noWheelClassName:v,lib:D,onTransformChange:j,connectionInProgress:O,selectionOnDrag:C,paneClickDistance:S})},[e,t,n,r,i,a,o,s,c,k,h,y,E,v,D,j,O,C,S]),g.jsx(`div`,{className:`react-flow__renderer`,ref:T,style:v6,children:_})}var x6=e=>({userSelectionActive:e.userSelectionActive,userSelectionRect:e.userSelectionRect});function S6(){let{userSelectionActive:e,userSelectionRect:t}=Q(x6,m4);return e&&t?g.jsx(`div`,{className:`react-flow__selection react-flow__container`,style:{width:t.width,height:t.height,transform:`translate(${t.x}px, ${t.y}px)`}}):null}var C6=(e,t)=>n=>{n.target===t.current&&e?.(n)},w6=e=>({userSelectionActive:e.userSelectionActive,elementsSelectable:e.elementsSelectable,dragging:e.paneDragging,panBy:e.panBy,autoPanSpeed:e.autoPanSpeed});function T6({isSelecting:e,selectionKeyPressed:t,selectionMode:n=r1.Full,panOnDrag:r,autoPanOnSelection:i,paneClickDistance:a,selectionOnDrag:o,onSelectionStart:s,onSelectionEnd:c,onPaneClick:l,onPaneContextMenu:u,onPaneScroll:d,onPaneMouseEnter:p,onPaneMouseMove:m,onPaneMouseLeave:h,children:_}){let v=f.useRef(0),y=v4(),{userSelectionActive:b,elementsSelectable:x,dragging:S,panBy:C,autoPanSpeed:w}=Q(w6,m4),T=x&&(e||b),E=f.useRef(null),D=f.useRef(),O=f.useRef(new Set),k=f.useRef(new Set),A=f.useRef(!1),j=f.useRef(!1),M=f.useRef({x:0,y:0}),ee=f.useRef(!1),N=e=>{if(j.current||A.current||y.getState().connection.inProgress){j.current=!1,A.current=!1;return}let{connectionClickStartHandle:t,connection:n,onClickConnectEnd:r,resetSelectedElements:i}=y.getState();if(t){let t=structuredClone(n);delete t.inProgress,t.toPosition=t.toHandle?t.toHandle.position:null,r?.(e.nativeEvent,t),y.setState({connectionClickStartHandle:null})}l?.(e),i(),y.setState({nodesSelectionActive:!1})},te=e=>{Array.isArray(r)&&r?.includes(2)?e.preventDefault():u?.(e)},ne=d?e=>d(e):void 0,P=e=>{j.current&&=(e.stopPropagation(),!1)},re=n=>{if(n.pointerType===`touch`&&r!==!1&&!t)return;let{domNode:i,transform:a}=y.getState();if(D.current=i?.getBoundingClientRect(),!D.current)return;let s=n.target===E.current;if(!s&&n.target.closest(`.nokey`)||!e||!(o&&s||t)||n.button!==0||!n.isPrimary)return;n.target?.setPointerCapture?.(n.pointerId),j.current=!1;let{x:c,y:l}=tv(n.nativeEvent,D.current),u=u0({x:c,y:l},a);y.setState({userSelectionRect:{width:0,height:0,startX:u.x,startY:u.y,x:c,y:l}}),s||(n.stopPropagation(),n.preventDefault())};function ie(e,t){let{userSelectionRect:r}=y.getState();if(!r)return;let{transform:i,nodeLookup:a,edgeLookup:o,connectionLookup:s,triggerNodeChanges:c,triggerEdgeChanges:l,defaultEdgeOptions:u}=y.getState(),d={x:r.startX,y:r.startY},{x:f,y:p}=d0(d,i),m={startX:d.x,startY:d.y,x:e<f?e:f,y:t<p?t:p,width:Math.abs(e-f),height:Math.abs(t-p)},h=O.current,g=k.current;O.current=new Set(m1(a,m,i,n===r1.Partial,!0).map(e=>e.id)),k.current=new Set;let _=u?.selectable??!0;for(let e of O.current){let t=s.get(e);if(t)for(let{edgeId:e}of t.values()){let t=o.get(e);t&&(t.selectable??_)&&k.current.add(e)}}b0(h,O.current)||c(E3(a,O.current)),b0(g,k.current)||l(E3(o,k.current)),y.setState({userSelectionRect:m,userSelectionActive:!0,nodesSelectionActive:!1})}function F(){if(!i||!D.current)return;let[e,t]=w1(M.current,D.current,w);C({x:e,y:t}).then(e=>{if(!j.current||!e){v.current=requestAnimationFrame(F);return}let{x:t,y:n}=M.current;ie(t,n),v.current=requestAnimationFrame(F)})}let ae=()=>{cancelAnimationFrame(v.current),v.current=0,ee.current=!1};f.useEffect(()=>()=>ae(),[]);let oe=e=>{let{userSelectionRect:n,transform:r,resetSelectedElements:i}=y.getState();if(!D.current||!n)return;let{x:o,y:c}=tv(e.nativeEvent,D.current);M.current={x:o,y:c};let l=d0({x:n.startX,y:n.startY},r);if(!j.current){let n=t?0:a;if(Math.hypot(o-l.x,c-l.y)<=n)return;i(),s?.(e)}j.current=!0,ee.current||=(F(),!0),ie(o,c)},se=e=>{T?e.button===0&&(e.target?.releasePointerCapture?.(e.pointerId),!b&&e.target===E.current&&y.getState().userSelectionRect&&N?.(e),y.setState({userSelectionActive:!1,userSelectionRect:null}),j.current&&(c?.(e),y.setState({nodesSelectionActive:O.current.size>0})),ae()):e.target===E.current&&y.getState().connection.inProgress&&(A.current=!0)},ce=e=>{e.target?.releasePointerCapture?.(e.pointerId),ae()},le=r===!0||Array.isArray(r)&&r.includes(0);return g.jsxs(`div`,{className:ec([`react-flow__pane`,{draggable:le,dragging:S,selection:e}]),onClick:T?void 0:C6(N,E),onContextMenu:C6(te,E),onWheel:C6(ne,E),onPointerEnter:T?void 0:p,onPointerMove:T?oe:m,onPointerUp:se,onPointerCancel:T?ce:void 0,onPointerDownCapture:T?re:void 0,onClickCapture:T?P:void 0,onPointerLeave:h,ref:E,style:v6,children:[_,g.jsx(S6,{})]})}function E6({id:e,store:t,unselect:n=!1,nodeRef:r}){let{addSelectedNodes:i,unselectNodesAndEdges:a,multiSelectionActive:o,nodeLookup:s,onError:c}=t.getState(),l=s.get(e);l?(t.setState({nodesSelectionActive:!1}),l.selected?(n||l.selected&&o)&&(a({nodes:[l],edges:[]}),requestAnimationFrame(()=>r?.current?.blur())):i([e])):c?.(`012`,w_.error012(e))}function eb({nodeRef:e,disabled:t=!1,noDragClassName:n,handleSelector:r,nodeId:i,isSelectable:a,nodeClickDistance:o}){let s=v4(),[c,l]=f.useState(!1),u=f.useRef();return f.useEffect(()=>{if(!t)return u.current=Y({getStoreItems:()=>s.getState(),onNodeMouseDown:t=>{E6({id:t,store:s,nodeRef:e})},onDragStart:()=>{l(!0)},onDragStop:()=>{l(!1)}}),()=>{u.current?.destroy(),u.current=void 0}},[t,s,e]),f.useEffect(()=>{!t&&e.current&&u.current&&u.current.update({noDragClassName:n,handleSelector:r,domNode:e.current,isSelectable:a,nodeId:i,nodeClickDistance:o})},[n,r,t,a,e,i,o]),c}var tb=e=>t=>t.selected&&(t.draggable||e&&t.draggable===void 0);function nb(){let e=v4();return f.useCallback(t=>{let{nodeExtent:n,snapToGrid:r,snapGrid:i,nodesDraggable:a,onError:o,updateNodePositions:s,nodeLookup:c,nodeOrigin:l}=e.getState(),u=new Map,d=tb(a),f=r?i[0]:5,p=r?i[1]:5,m=t.direction.x*f*t.factor,h=t.direction.y*p*t.factor;for(let[,e]of c){if(!d(e))continue;let t={x:e.internals.positionAbsolute.x+m,y:e.internals.positionAbsolute.y+h};r&&(t=l0(t,i));let{position:a,positionAbsolute:s}=v1({nodeId:e.id,nextPosition:t,nodeLookup:c,nodeExtent:n,nodeOrigin:l,onError:o});e.position=a,e.internals.positionAbsolute=s,u.set(e.id,e)}s(u)},[])}var rb=f.createContext(null),ib=rb.Provider;rb.Consumer;var ab=()=>f.useContext(rb),ob=e=>({connectOnClick:e.connectOnClick,noPanClassName:e.noPanClassName,rfId:e.rfId}),sb=f.createContext(null);function cb({children:e}){let t=Q(ob,m4);return g.jsx(sb.Provider,{value:t,children:e})}function lb(){let e=f.useContext(sb);if(!e)throw Error(`useHandleConfig must be used within a HandleConfigProvider`);return e}var ub={connectingFrom:!1,connectingTo:!1,clickConnecting:!1,isPossibleEndHandle:!0,connectionInProcess:!1,clickConnectionInProcess:!1,valid:!1},db=(e,t,n)=>r=>{let{connectionClickStartHandle:i,connectionMode:a,connection:o}=r,{fromHandle:s,toHandle:c,isValid:l}=o;if(!s&&!i)return ub;let u=c?.nodeId===e&&c?.id===t&&c?.type===n;return{connectingFrom:s?.nodeId===e&&s?.id===t&&s?.type===n,connectingTo:u,clickConnecting:i?.nodeId===e&&i?.id===t&&i?.type===n,isPossibleEndHandle:a===t1.Strict?s?.type!==n:e!==s?.nodeId||t!==s?.id,connectionInProcess:!!s,clickConnectionInProcess:!!i,valid:u&&l}},fb=f.memo(o6(function({type:e=`source`,position:t=K.Top,isValidConnection:n,isConnectable:r=!0,isConnectableStart:i=!0,isConnectableEnd:a=!0,id:o,onConnect:s,children:c,className:l,onMouseDown:u,onTouchStart:d,...f},p){let m=o||null,h=e===`target`,_=v4(),v=ab(),{connectOnClick:y,noPanClassName:b,rfId:x}=lb(),{connectingFrom:S,connectingTo:C,clickConnecting:w,isPossibleEndHandle:T,connectionInProcess:E,clickConnectionInProcess:D,valid:O}=Q(db(v,m,e),m4);v||_.getState().onError?.(`010`,w_.error010());let k=e=>{let{defaultEdgeOptions:t,onConnect:n,hasDefaultEdges:r}=_.getState(),i={...t,...e};if(r){let{edges:e,setEdges:t,onError:n}=_.getState();t(r6(i,e,{onError:n}))}n?.(i),s?.(i)},A=e=>{if(!v)return;let t=ev(e.nativeEvent);if(i&&(t&&e.button===0||!t)){let t=_.getState();t2.onPointerDown(e.nativeEvent,{handleDomNode:e.currentTarget,autoPanOnConnect:t.autoPanOnConnect,connectionMode:t.connectionMode,connectionRadius:t.connectionRadius,domNode:t.domNode,nodeLookup:t.nodeLookup,lib:t.lib,isTarget:h,handleId:m,nodeId:v,flowId:t.rfId,panBy:t.panBy,cancelConnection:t.cancelConnection,onConnectStart:t.onConnectStart,onConnectEnd:(...e)=>_.getState().onConnectEnd?.(...e),updateConnection:t.updateConnection,onConnect:k,isValidConnection:n||((...e)=>_.getState().isValidConnection?.(...e)??!0),getTransform:()=>_.getState().transform,getFromHandle:()=>_.getState().connection.fromHandle,autoPanSpeed:t.autoPanSpeed,dragThreshold:t.connectionDragThreshold})}t?u?.(e):d?.(e)};return g.jsx(`div`,{"data-handleid":m,"data-nodeid":v,"data-handlepos":t,"data-id":`${x}-${v}-${m}-${e}`,className:ec([`react-flow__handle`,`react-flow__handle-${t}`,`nodrag`,b,l,{source:!h,target:h,connectable:r,connectablestart:i,connectableend:a,clickconnecting:w,connectingfrom:S,connectingto:C,valid:O,connectionindicator:r&&(!E||T)&&(E||D?a:i)}]),onMouseDown:A,onTouchStart:A,onClick:y?t=>{let{onClickConnectStart:r,onClickConnectEnd:a,connectionClickStartHandle:o,connectionMode:s,isValidConnection:c,lib:l,rfId:u,nodeLookup:d,connection:f}=_.getState();if(!v||!o&&!i)return;if(!o){r?.(t.nativeEvent,{nodeId:v,handleId:m,handleType:e}),_.setState({connectionClickStartHandle:{nodeId:v,type:e,id:m}});return}let p=T0(t.target),h=n||c,{connection:g,isValid:y}=t2.isValid(t.nativeEvent,{handle:{nodeId:v,id:m,type:e},connectionMode:s,fromNodeId:o.nodeId,fromHandleId:o.id||null,fromType:o.type,isValidConnection:h,flowId:u,doc:p,lib:l,nodeLookup:d});y&&g&&k(g);let b=structuredClone(f);delete b.inProgress,b.toPosition=b.toHandle?b.toHandle.position:null,a?.(t,b),_.setState({connectionClickStartHandle:null})}:void 0,ref:p,...f,children:c})})),pb={ArrowUp:{x:0,y:-1},ArrowDown:{x:0,y:1},ArrowLeft:{x:-1,y:0},ArrowRight:{x:1,y:0}},mb={input:function({data:e,isConnectable:t,sourcePosition:n=K.Bottom}){return g.jsxs(g.Fragment,{children:[e?.label,g.jsx(fb,{type:`source`,position:n,isConnectable:t})]})},default:function({data:e,isConnectable:t,targetPosition:n=K.Top,sourcePosition:r=K.Bottom}){return g.jsxs(g.Fragment,{children:[g.jsx(fb,{type:`target`,position:n,isConnectable:t}),e?.label,g.jsx(fb,{type:`source`,position:r,isConnectable:t})]})},output:function({data:e,isConnectable:t,targetPosition:n=K.Top}){return g.jsxs(g.Fragment,{children:[g.jsx(fb,{type:`target`,position:n,isConnectable:t}),e?.label]})},group:function(){return null}};function hb(e){return e.internals.handleBounds===void 0?{width:e.width??e.initialWidth??e.style?.width,height:e.height??e.initialHeight??e.style?.height}:{width:e.width??e.style?.width,height:e.height??e.style?.height}}var gb=e=>{let{width:t,height:n,x:r,y:i}=p1(e.nodeLookup,{filter:e=>!!e.selected});return{width:s0(t)?t:null,height:s0(n)?n:null,userSelectionActive:e.userSelectionActive,transformString:`translate(${e.transform[0]}px,${e.transform[1]}px) scale(${e.transform[2]}) translate(${r}px,${i}px)`}};function _b({onSelectionContextMenu:e,noPanClassName:t,disableKeyboardA11y:n}){let r=v4(),{width:i,height:a,transformString:o,userSelectionActive:s}=Q(gb,m4),c=nb(),l=f.useRef(null);f.useEffect(()=>{n||l.current?.focus({preventScroll:!0})},[n]);let u=!s&&i!==null&&a!==null;if(eb({nodeRef:l,disabled:!u}),!u)return null;let d=e?t=>{e(t,r.getState().nodes.filter(e=>e.selected))}:void 0;return g.jsx(`div`,{className:ec([`react-flow__nodesselection`,`react-flow__container`,t]),style:{transform:o},children:g.jsx(`div`,{ref:l,className:`react-flow__nodesselection-rect`,onContextMenu:d,tabIndex:n?void 0:-1,onKeyDown:n?void 0:e=>{Object.prototype.hasOwnProperty.call(pb,e.key)&&(e.preventDefault(),c({direction:pb[e.key],factor:e.shiftKey?4:1}))},style:{width:i,height:a}})})}var vb=typeof window<`u`?window:void 0,yb=e=>({nodesSelectionActive:e.nodesSelectionActive,userSelectionActive:e.userSelectionActive});function bb({children:e,onPaneClick:t,onPaneMouseEnter:n,onPaneMouseMove:r,onPaneMouseLeave:i,onPaneContextMenu:a,onPaneScroll:o,paneClickDistance:s,deleteKeyCode:c,selectionKeyCode:l,selectionOnDrag:u,selectionMode:d,onSelectionStart:f,onSelectionEnd:p,multiSelectionKeyCode:m,panActivationKeyCode:h,zoomActivationKeyCode:_,elementsSelectable:v,zoomOnScroll:y,zoomOnPinch:b,panOnScroll:x,panOnScrollSpeed:S,panOnScrollMode:C,zoomOnDoubleClick:w,panOnDrag:T,autoPanOnSelection:E,defaultViewport:D,translateExtent:O,minZoom:k,maxZoom:A,preventScrolling:j,onSelectionContextMenu:M,noWheelClassName:ee,noPanClassName:N,disableKeyboardA11y:te,onViewportChange:ne,isControlledViewport:P}){let{nodesSelectionActive:re,userSelectionActive:ie}=Q(yb,m4),F=y3(l,{target:vb}),ae=y3(h,{target:vb}),oe=ae||T,se=ae||x,ce=u&&oe!==!0,le=F||ie||ce;return g6({deleteKeyCode:c,multiSelectionKeyCode:m}),g.jsx(b6,{onPaneContextMenu:a,elementsSelectable:v,zoomOnScroll:y,zoomOnPinch:b,panOnScroll:se,panActivationKeyPressed:ae,panOnScrollSpeed:S,panOnScrollMode:C,zoomOnDoubleClick:w,panOnDrag:!F&&oe,defaultViewport:D,translateExtent:O,minZoom:k,maxZoom:A,zoomActivationKeyCode:_,preventScrolling:j,noWheelClassName:ee,noPanClassName:N,onViewportChange:ne,isControlledViewport:P,paneClickDistance:s,selectionOnDrag:ce,children:g.jsxs(T6,{onSelectionStart:f,onSelectionEnd:p,onPaneClick:t,onPaneMouseEnter:n,onPaneMouseMove:r,onPaneMouseLeave:i,onPaneContextMenu:a,onPaneScroll:o,panOnDrag:oe,autoPanOnSelection:E,isSelecting:!!le,selectionMode:d,selectionKeyPressed:F,paneClickDistance:s,selectionOnDrag:ce,children:[e,re&&g.jsx(_b,{onSelectionContextMenu:M,noPanClassName:N,disableKeyboardA11y:te})]})})}bb.displayName=`FlowRenderer`;var xb=f.memo(bb),Sb=e=>t=>e?m1(t.nodeLookup,{x:0,y:0,width:t.width,height:t.height},t.transform,!0).map(e=>e.id):Array.from(t.nodeLookup.keys()),Cb=e=>e.updateNodeInternals;function wb(){let e=Q(Cb),[t]=f.useState(()=>typeof ResizeObserver>`u`?null:new ResizeObserver(t=>{let n=new Map;t.forEach(e=>{let t=e.target.getAttribute(`data-id`);n.set(t,{id:t,nodeElement:e.target,force:!0})}),e(n)}));return f.useEffect(()=>()=>{t?.disconnect()},[t]),t}function Tb({node:e,nodeType:t,hasDimensions:n,resizeObserver:r}){let i=v4(),a=f.useRef(null),o=f.useRef(null),s=f.useRef(e.sourcePosition),c=f.useRef(e.targetPosition),l=f.useRef(t),u=n&&!!e.internals.handleBounds;return f.useEffect(()=>{!a.current||e.hidden||u&&o.current===a.current||(o.current&&r?.unobserve(o.current),r?.observe(a.current),o.current=a.current)},[u,e.hidden]),f.useEffect(()=>()=>{o.current&&=(r?.unobserve(o.current),null)},[]),f.useEffect(()=>{if(a.current){let n=l.current!==t,r=s.current!==e.sourcePosition,o=c.current!==e.targetPosition;(n||r||o)&&(l.current=t,s.current=e.sourcePosition,c.current=e.targetPosition,i.getState().updateNodeInternals(new Map([[e.id,{id:e.id,nodeElement:a.current,force:!0}]])))}},[e.id,t,e.sourcePosition,e.targetPosition]),a}var Eb=f.memo(function({id:e,onClick:t,onMouseEnter:n,onMouseMove:r,onMouseLeave:i,onContextMenu:a,onDoubleClick:o,nodesDraggable:s,elementsSelectable:c,nodesConnectable:l,nodesFocusable:u,resizeObserver:d,noDragClassName:f,noPanClassName:p,disableKeyboardA11y:m,rfId:h,nodeTypes:_,nodeClickDistance:v,onError:y}){let{node:b,internals:x,isParent:S}=Q(t=>{let n=t.nodeLookup.get(e),r=t.parentLookup.has(e);return{node:n,internals:n.internals,isParent:r}},m4),C=b.type||`default`,w=_?.[C]||mb[C];w===void 0&&(y?.(`003`,w_.error003(C)),C=`default`,w=_?.default||mb.default);let T=!!(b.draggable||s&&b.draggable===void 0),E=!!(b.selectable||c&&b.selectable===void 0),D=!!(b.connectable||l&&b.connectable===void 0),O=!!(b.focusable||u&&b.focusable===void 0),k=v4(),A=v0(b),j=Tb({node:b,nodeType:C,hasDimensions:A,resizeObserver:d}),M=eb({nodeRef:j,disabled:b.hidden||!T,noDragClassName:f,handleSelector:b.dragHandle,nodeId:e,isSelectable:E,nodeClickDistance:v}),ee=nb();if(b.hidden)return null;let N=_0(b),te=hb(b),ne=E||T||t||n||r||i,P=n?e=>n(e,{...x.userNode}):void 0,re=r?e=>r(e,{...x.userNode}):void 0,ie=i?e=>i(e,{...x.userNode}):void 0,F=a?e=>a(e,{...x.userNode}):void 0,ae=o?e=>o(e,{...x.userNode}):void 0,oe=n=>{let{selectNodesOnDrag:r,nodeDragThreshold:i}=k.getState();E&&(!r||!T||i>0)&&E6({id:e,store:k,nodeRef:j}),t&&t(n,{...x.userNode})},se=t=>{if(!(q(t.nativeEvent)||m)){if(E_.includes(t.key)&&E){let n=t.key===`Escape`;E6({id:e,store:k,unselect:n,nodeRef:j})}else if(T&&b.selected&&Object.prototype.hasOwnProperty.call(pb,t.key)){t.preventDefault();let{ariaLabelConfig:e}=k.getState();k.setState({ariaLiveMessage:e[`node.a11yDescription.ariaLiveMessage`]({direction:t.key.replace(`Arrow`,``).toLowerCase(),x:~~x.positionAbsolute.x,y:~~x.positionAbsolute.y})}),ee({direction:pb[t.key],factor:t.shiftKey?4:1})}}},ce=()=>{if(m||!j.current?.matches(`:focus-visible`))return;let{transform:t,width:n,height:r,autoPanOnNodeFocus:i,setCenter:a}=k.getState();i&&(m1(new Map([[e,b]]),{x:0,y:0,width:n,height:r},t,!0).length>0||a(b.position.x+N.width/2,b.position.y+N.height/2,{zoom:t[2]}))};return g.jsx(`div`,{className:ec([`react-flow__node`,`react-flow__node-${C}`,{[p]:T},b.className,{selected:b.selected,selectable:E,parent:S,draggable:T,dragging:M}]),ref:j,style:{zIndex:x.z,transform:`translate(${x.positionAbsolute.x}px,${x.positionAbsolute.y}px)`,pointerEvents:ne?`all`:`none`,visibility:A?`visible`:`hidden`,...b.style,...te},"data-id":e,"data-testid":`rf__node-${e}`,onMouseEnter:P,onMouseMove:re,onMouseLeave:ie,onContextMenu:F,onClick:oe,onDoubleClick:ae,onKeyDown:O?se:void 0,tabIndex:O?0:void 0,onFocus:O?ce:void 0,role:b.ariaRole??(O?`group`:void 0),"aria-roledescription":`node`,"aria-describedby":m?void 0:`${x4}-${h}`,"aria-label":b.ariaLabel,...b.domAttributes,children:g.jsx(ib,{value:e,children:g.jsx(w,{id:e,data:b.data,type:C,positionAbsoluteX:x.positionAbsolute.x,positionAbsoluteY:x.positionAbsolute.y,selected:b.selected??!1,selectable:E,draggable:T,deletable:b.deletable??!0,isConnectable:D,sourcePosition:b.sourcePosition,targetPosition:b.targetPosition,dragging:M,dragHandle:b.dragHandle,zIndex:x.z,parentId:b.parentId,...N})})})}),e8=e=>({nodesConnectable:e.nodesConnectable,nodesFocusable:e.nodesFocusable,elementsSelectable:e.elementsSelectable,onError:e.onError});function t8(e){var t;let{nodesConnectable:n,nodesFocusable:r,elementsSelectable:i,onError:a}=Q(e8,m4),o=(t=e.onlyRenderVisibleElements,Q(f.useCallback(Sb(t),[t]),m4)),s=wb();return g.jsx(`div`,{className:`react-flow__nodes`,style:v6,children:o.map(t=>g.jsx(Eb,{id:t,nodeTypes:e.nodeTypes,nodeExtent:e.nodeExtent,onClick:e.onNodeClick,onMouseEnter:e.onNodeMouseEnter,onMouseMove:e.onNodeMouseMove,onMouseLeave:e.onNodeMouseLeave,onContextMenu:e.onNodeContextMenu,onDoubleClick:e.onNodeDoubleClick,noDragClassName:e.noDragClassName,noPanClassName:e.noPanClassName,rfId:e.rfId,disableKeyboardA11y:e.disableKeyboardA11y,resizeObserver:s,nodesDraggable:e.nodesDraggable??!0,nodesConnectable:n,nodesFocusable:r,elementsSelectable:i,nodeClickDistance:e.nodeClickDistance,onError:a},t))})}t8.displayName=`NodeRenderer`;var n8=f.memo(t8);function r8(e){return Q(f.useCallback(t=>{if(!e)return t.edges.map(e=>e.id);let n=[];if(t.width&&t.height)for(let e of t.edges){let r=t.nodeLookup.get(e.source),i=t.nodeLookup.get(e.target);r&&i&&lv({sourceNode:r,targetNode:i,width:t.width,height:t.height,transform:t.transform})&&n.push(e.id)}return n},[e]),m4)}var i8=({color:e=`none`,strokeWidth:t=1})=>{let n={strokeWidth:t,...e&&{stroke:e}};return g.jsx(`polyline`,{className:`arrow`,style:n,strokeLinecap:`round`,fill:`none`,strokeLinejoin:`round`,points:`-5,-4 0,0 -5,4`})},a8=({color:e=`none`,strokeWidth:t=1})=>{let n={strokeWidth:t,...e&&{stroke:e,fill:e}};return g.jsx(`polyline`,{className:`arrowclosed`,style:n,strokeLinecap:`round`,strokeLinejoin:`round`,points:`-5,-4 0,0 -5,4 -5,-4`})},o8={[o1.Arrow]:i8,[o1.ArrowClosed]:a8},s8=({id:e,type:t,color:n,width:r=12.5,height:i=12.5,markerUnits:a=`strokeWidth`,strokeWidth:o,orient:s=`auto-start-reverse`})=>{let c=function(e){let t=v4();return f.useMemo(()=>Object.prototype.hasOwnProperty.call(o8,e)?o8[e]:(t.getState().onError?.(`009`,w_.error009(e)),null),[e])}(t);return c?g.jsx(`marker`,{className:`react-flow__arrowhead`,id:e,markerWidth:`${r}`,markerHeight:`${i}`,viewBox:`-10 -10 20 20`,markerUnits:a,orient:s,refX:`0`,refY:`0`,children:g.jsx(c,{color:n,strokeWidth:o})}):null},c8=({defaultColor:e,rfId:t})=>{let n=Q(e=>e.edges),r=Q(e=>e.defaultEdgeOptions),i=f.useMemo(()=>ey(n,{id:t,defaultColor:e,defaultMarkerStart:r?.markerStart,defaultMarkerEnd:r?.markerEnd}),[n,r,t,e]);return i.length?g.jsx(`svg`,{className:`react-flow__marker`,"aria-hidden":`true`,children:g.jsx(`defs`,{children:i.map(e=>g.jsx(s8,{id:e.id,type:e.type,color:e.color,width:e.width,height:e.height,markerUnits:e.markerUnits,strokeWidth:e.strokeWidth,orient:e.orient},e.id))})}):null};c8.displayName=`MarkerDefinitions`;var l8=f.memo(c8);function u8({x:e,y:t,label:n,labelStyle:r,labelShowBg:i=!0,labelBgStyle:a,labelBgPadding:o=[2,4],labelBgBorderRadius:s=2,children:c,className:l,...u}){let[d,p]=f.useState({x:1,y:0,width:0,height:0}),m=ec([`react-flow__edge-textwrapper`,l]),h=f.useRef(null);return f.useEffect(()=>{if(h.current){let e=h.current.getBBox();p({x:e.x,y:e.y,width:e.width,height:e.height})}},[n]),n?g.jsxs(`g`,{transform:`translate(${e-d.width/2} ${t-d.height/2})`,className:m,visibility:d.width?`visible`:`hidden`,...u,children:[i&&g.jsx(`rect`,{width:d.width+2*o[0],x:-o[0],y:-o[1],height:d.height+2*o[1],className:`react-flow__edge-textbg`,style:a,rx:s,ry:s}),g.jsx(`text`,{className:`react-flow__edge-text`,y:d.height/2,dy:`0.3em`,ref:h,style:r,children:n}),c]}):null}u8.displayName=`EdgeText`;var d8=f.memo(u8);function f8({path:e,labelX:t,labelY:n,label:r,labelStyle:i,labelShowBg:a,labelBgStyle:o,labelBgPadding:s,labelBgBorderRadius:c,interactionWidth:l=20,...u}){return g.jsxs(g.Fragment,{children:[g.jsx(`path`,{...u,d:e,fill:`none`,className:ec([`react-flow__edge-path`,u.className])}),l?g.jsx(`path`,{d:e,fill:`none`,strokeOpacity:0,strokeWidth:l,className:`react-flow__edge-interaction`}):null,r&&s0(t)&&s0(n)?g.jsx(d8,{x:t,y:n,label:r,labelStyle:i,labelShowBg:a,labelBgStyle:o,labelBgPadding:s,labelBgBorderRadius:c}):null]})}function p8({pos:e,x1:t,y1:n,x2:r,y2:i}){return e===K.Left||e===K.Right?[.5*(t+r),n]:[t,.5*(n+i)]}function m8({sourceX:e,sourceY:t,sourcePosition:n=K.Bottom,targetX:r,targetY:i,targetPosition:a=K.Top}){let[o,s]=p8({pos:n,x1:e,y1:t,x2:r,y2:i}),[c,l]=p8({pos:a,x1:r,y1:i,x2:e,y2:t}),[u,d,f,p]=rv({sourceX:e,sourceY:t,targetX:r,targetY:i,sourceControlX:o,sourceControlY:s,targetControlX:c,targetControlY:l});return[`M${e},${t} C${o},${s} ${c},${l} ${r},${i}`,u,d,f,p]}function h8(e){return f.memo(({id:t,sourceX:n,sourceY:r,targetX:i,targetY:a,sourcePosition:o,targetPosition:s,label:c,labelStyle:l,labelShowBg:u,labelBgStyle:d,labelBgPadding:f,labelBgBorderRadius:p,style:m,markerEnd:h,markerStart:_,interactionWidth:v})=>{let[y,b,x]=m8({sourceX:n,sourceY:r,sourcePosition:o,targetX:i,targetY:a,targetPosition:s}),S=e.isInternal?void 0:t;return g.jsx(f8,{id:S,path:y,labelX:b,labelY:x,label:c,labelStyle:l,labelShowBg:u,labelBgStyle:d,labelBgPadding:f,labelBgBorderRadius:p,style:m,markerEnd:h,markerStart:_,interactionWidth:v})})}var g8=h8({isInternal:!1}),_8=h8({isInternal:!0});g8.displayName=`SimpleBezierEdge`,_8.displayName=`SimpleBezierEdgeInternal`;function v8(e){return f.memo(({id:t,sourceX:n,sourceY:r,targetX:i,targetY:a,label:o,labelStyle:s,labelShowBg:c,labelBgStyle:l,labelBgPadding:u,labelBgBorderRadius:d,style:f,sourcePosition:p=K.Bottom,targetPosition:m=K.Top,markerEnd:h,markerStart:_,pathOptions:v,interactionWidth:y})=>{let[b,x,S]=bv({sourceX:n,sourceY:r,sourcePosition:p,targetX:i,targetY:a,targetPosition:m,borderRadius:v?.borderRadius,offset:v?.offset,stepPosition:v?.stepPosition}),C=e.isInternal?void 0:t;return g.jsx(f8,{id:C,path:b,labelX:x,labelY:S,label:o,labelStyle:s,labelShowBg:c,labelBgStyle:l,labelBgPadding:u,labelBgBorderRadius:d,style:f,markerEnd:h,markerStart:_,interactionWidth:y})})}var y8=v8({isInternal:!1}),b8=v8({isInternal:!0});y8.displayName=`SmoothStepEdge`,b8.displayName=`SmoothStepEdgeInternal`;function x8(e){return f.memo(({id:t,...n})=>{let r=e.isInternal?void 0:t;return g.jsx(y8,{...n,id:r,pathOptions:f.useMemo(()=>({borderRadius:0,offset:n.pathOptions?.offset}),[n.pathOptions?.offset])})})}var S8=x8({isInternal:!1}),C8=x8({isInternal:!0});S8.displayName=`StepEdge`,C8.displayName=`StepEdgeInternal`;function w8(e){return f.memo(({id:t,sourceX:n,sourceY:r,targetX:i,targetY:a,label:o,labelStyle:s,labelShowBg:c,labelBgStyle:l,labelBgPadding:u,labelBgBorderRadius:d,style:f,markerEnd:p,markerStart:m,interactionWidth:h})=>{let[_,v,y]=pv({sourceX:n,sourceY:r,targetX:i,targetY:a}),b=e.isInternal?void 0:t;return g.jsx(f8,{id:b,path:_,labelX:v,labelY:y,label:o,labelStyle:s,labelShowBg:c,labelBgStyle:l,labelBgPadding:u,labelBgBorderRadius:d,style:f,markerEnd:p,markerStart:m,interactionWidth:h})})}var T8=w8({isInternal:!1}),E8=w8({isInternal:!0});T8.displayName=`StraightEdge`,E8.displayName=`StraightEdgeInternal`;function ex(e){return f.memo(({id:t,sourceX:n,sourceY:r,targetX:i,targetY:a,sourcePosition:o=K.Bottom,targetPosition:s=K.Top,label:c,labelStyle:l,labelShowBg:u,labelBgStyle:d,labelBgPadding:f,labelBgBorderRadius:p,style:m,markerEnd:h,markerStart:_,pathOptions:v,interactionWidth:y})=>{let[b,x,S]=ov({sourceX:n,sourceY:r,sourcePosition:o,targetX:i,targetY:a,targetPosition:s,curvature:v?.curvature}),C=e.isInternal?void 0:t;return g.jsx(f8,{id:C,path:b,labelX:x,labelY:S,label:c,labelStyle:l,labelShowBg:u,labelBgStyle:d,labelBgPadding:f,labelBgBorderRadius:p,style:m,markerEnd:h,markerStart:_,interactionWidth:y})})}var tx=ex({isInternal:!1}),nx=ex({isInternal:!0});tx.displayName=`BezierEdge`,nx.displayName=`BezierEdgeInternal`;var rx={default:nx,straight:E8,step:C8,smoothstep:b8,simplebezier:_8},ix={sourceX:null,sourceY:null,targetX:null,targetY:null,sourcePosition:null,targetPosition:null,zIndex:void 0},ax=(e,t,n)=>n===K.Left?e-t:n===K.Right?e+t:e,ox=(e,t,n)=>n===K.Top?e-t:n===K.Bottom?e+t:e,sx=`react-flow__edgeupdater`;function cx({position:e,centerX:t,centerY:n,radius:r=10,onMouseDown:i,onMouseEnter:a,onMouseOut:o,type:s}){return g.jsx(`circle`,{onMouseDown:i,onMouseEnter:a,onMouseOut:o,className:ec([sx,`${sx}-${s}`]),cx:ax(t,r,e),cy:ox(n,r,e),r,stroke:`transparent`,fill:`transparent`})}function lx({isReconnectable:e,reconnectRadius:t,edge:n,sourceX:r,sourceY:i,targetX:a,targetY:o,sourcePosition:s,targetPosition:c,onReconnect:l,onReconnectStart:u,onReconnectEnd:d,setReconnecting:f,setUpdateHover:p}){let m=v4(),h=(e,t)=>{if(e.button!==0)return;let{autoPanOnConnect:r,domNode:i,connectionMode:a,connectionRadius:o,lib:s,onConnectStart:c,cancelConnection:p,nodeLookup:h,rfId:g,panBy:_,updateConnection:v}=m.getState(),y=t.type===`target`;t2.onPointerDown(e.nativeEvent,{autoPanOnConnect:r,connectionMode:a,connectionRadius:o,domNode:i,handleId:t.id,nodeId:t.nodeId,nodeLookup:h,isTarget:y,edgeUpdaterType:t.type,lib:s,flowId:g,cancelConnection:p,panBy:_,isValidConnection:(...e)=>m.getState().isValidConnection?.(...e)??!0,onConnect:e=>l?.(n,e),onConnectStart:(r,i)=>{f(!0),u?.(e,n,t.type),c?.(r,i)},onConnectEnd:(...e)=>m.getState().onConnectEnd?.(...e),onReconnectEnd:(e,r)=>{f(!1),d?.(e,n,t.type,r)},updateConnection:v,getTransform:()=>m.getState().transform,getFromHandle:()=>m.getState().connection.fromHandle,dragThreshold:m.getState().connectionDragThreshold,handleDomNode:e.currentTarget})},_=e=>h(e,{nodeId:n.target,id:n.targetHandle??null,type:`target`}),v=e=>h(e,{nodeId:n.source,id:n.sourceHandle??null,type:`source`}),y=()=>p(!0),b=()=>p(!1);return g.jsxs(g.Fragment,{children:[(e===!0||e===`source`)&&g.jsx(cx,{position:s,centerX:r,centerY:i,radius:t,onMouseDown:_,onMouseEnter:y,onMouseOut:b,type:`source`}),(e===!0||e===`target`)&&g.jsx(cx,{position:c,centerX:a,centerY:o,radius:t,onMouseDown:v,onMouseEnter:y,onMouseOut:b,type:`target`})]})}var ux=f.memo(function({id:e,edgesFocusable:t,edgesReconnectable:n,elementsSelectable:r,onClick:i,onDoubleClick:a,onContextMenu:o,onMouseEnter:s,onMouseMove:c,onMouseLeave:l,reconnectRadius:u,onReconnect:d,onReconnectStart:p,onReconnectEnd:m,rfId:h,edgeTypes:_,noPanClassName:v,onError:y,disableKeyboardA11y:b}){let x=Q(t=>t.edgeLookup.get(e)),S=Q(e=>e.defaultEdgeOptions);x=S?{...S,...x}:x;let C=x.type||`default`,w=_?.[C]||rx[C];w===void 0&&(y?.(`011`,w_.error011(C)),C=`default`,w=_?.default||rx.default);let T=!!(x.focusable||t&&x.focusable===void 0),E=d!==void 0&&(x.reconnectable||n&&x.reconnectable===void 0),D=!!(x.selectable||r&&x.selectable===void 0),O=f.useRef(null),[k,A]=f.useState(!1),[j,M]=f.useState(!1),ee=v4(),{zIndex:N=x.zIndex,sourceX:te,sourceY:ne,targetX:P,targetY:re,sourcePosition:ie,targetPosition:F}=Q(f.useCallback(t=>{let n=t.nodeLookup.get(x.source),r=t.nodeLookup.get(x.target);if(!n||!r)return ix;let i=Sv({id:e,sourceNode:n,targetNode:r,sourceHandle:x.sourceHandle||null,targetHandle:x.targetHandle||null,connectionMode:t.connectionMode,onError:y}),a=cv({selected:x.selected,zIndex:x.zIndex,sourceNode:n,targetNode:r,elevateOnSelect:t.elevateEdgesOnSelect,zIndexMode:t.zIndexMode});return{...i||ix,zIndex:a}},[x.source,x.target,x.sourceHandle,x.targetHandle,x.selected,x.zIndex,y]),m4),ae=f.useMemo(()=>x.markerStart?`url('#${Ev(x.markerStart,h)}')`:void 0,[x.markerStart,h]),oe=f.useMemo(()=>x.markerEnd?`url('#${Ev(x.markerEnd,h)}')`:void 0,[x.markerEnd,h]);if(x.hidden||te===null||ne===null||P===null||re===null)return null;let se=t=>{let{addSelectedEdges:n,unselectNodesAndEdges:r,multiSelectionActive:a}=ee.getState();D&&(ee.setState({nodesSelectionActive:!1}),x.selected&&a?(r({nodes:[],edges:[x]}),O.current?.blur()):n([e])),i&&i(t,x)},ce=a?e=>{a(e,{...x})}:void 0,le=o?e=>{o(e,{...x})}:void 0,ue=s?e=>{s(e,{...x})}:void 0,de=c?e=>{c(e,{...x})}:void 0,I=l?e=>{l(e,{...x})}:void 0;return g.jsx(`svg`,{style:{zIndex:N},children:g.jsxs(`g`,{className:ec([`react-flow__edge`,`react-flow__edge-${C}`,x.className,v,{selected:x.selected,animated:x.animated,inactive:!D&&!i,updating:k,selectable:D}]),onClick:se,onDoubleClick:ce,onContextMenu:le,onMouseEnter:ue,onMouseMove:de,onMouseLeave:I,onKeyDown:T?t=>{if(!b&&E_.includes(t.key)&&D){let{unselectNodesAndEdges:n,addSelectedEdges:r}=ee.getState();t.key===`Escape`?(O.current?.blur(),n({edges:[x]})):r([e])}}:void 0,tabIndex:T?0:void 0,role:x.ariaRole??(T?`group`:`img`),"aria-roledescription":`edge`,"data-id":e,"data-testid":`rf__edge-${e}`,"aria-label":x.ariaLabel===null?void 0:x.ariaLabel||`Edge from ${x.source} to ${x.target}`,"aria-describedby":T?`${S4}-${h}`:void 0,ref:O,...x.domAttributes,children:[!j&&g.jsx(w,{id:e,source:x.source,target:x.target,type:x.type,selected:x.selected,animated:x.animated,selectable:D,deletable:x.deletable??!0,label:x.label,labelStyle:x.labelStyle,labelShowBg:x.labelShowBg,labelBgStyle:x.labelBgStyle,labelBgPadding:x.labelBgPadding,labelBgBorderRadius:x.labelBgBorderRadius,sourceX:te,sourceY:ne,targetX:P,targetY:re,sourcePosition:ie,targetPosition:F,data:x.data,style:x.style,sourceHandleId:x.sourceHandle,targetHandleId:x.targetHandle,markerStart:ae,markerEnd:oe,pathOptions:`pathOptions`in x?x.pathOptions:void 0,interactionWidth:x.interactionWidth}),E&&g.jsx(lx,{edge:x,isReconnectable:E,reconnectRadius:u,onReconnect:d,onReconnectStart:p,onReconnectEnd:m,sourceX:te,sourceY:ne,targetX:P,targetY:re,sourcePosition:ie,targetPosition:F,setUpdateHover:A,setReconnecting:M})]})})}),dx=e=>({edgesFocusable:e.edgesFocusable,edgesReconnectable:e.edgesReconnectable,elementsSelectable:e.elementsSelectable,connectionMode:e.connectionMode,onError:e.onError});function fx({defaultMarkerColor:e,onlyRenderVisibleElements:t,rfId:n,edgeTypes:r,noPanClassName:i,onReconnect:a,onEdgeContextMenu:o,onEdgeMouseEnter:s,onEdgeMouseMove:c,onEdgeMouseLeave:l,onEdgeClick:u,reconnectRadius:d,onEdgeDoubleClick:f,onReconnectStart:p,onReconnectEnd:m,disableKeyboardA11y:h}){let{edgesFocusable:_,edgesReconnectable:v,elementsSelectable:y,onError:b}=Q(dx,m4),x=r8(t);return g.jsxs(`div`,{className:`react-flow__edges`,children:[g.jsx(l8,{defaultColor:e,rfId:n}),x.map(e=>g.jsx(ux,{id:e,edgesFocusable:_,edgesReconnectable:v,elementsSelectable:y,noPanClassName:i,onReconnect:a,onContextMenu:o,onMouseEnter:s,onMouseMove:c,onMouseLeave:l,onClick:u,reconnectRadius:d,onDoubleClick:f,onReconnectStart:p,onReconnectEnd:m,rfId:n,onError:b,edgeTypes:r,disableKeyboardA11y:h},e))]})}fx.displayName=`EdgeRenderer`;var px=f.memo(fx),mx=e=>`translate(${e[0]}px,${e[1]}px) scale(${e[2]})`;function hx({children:e}){let t=v4(),n=f.useRef(null),[r]=f.useState(()=>t.getState().transform);return s6(()=>{let e=null,r=()=>{let r=t.getState().transform;e&&r[0]===e[0]&&r[1]===e[1]&&r[2]===e[2]||(e=r,n.current&&(n.current.style.transform=mx(r)))};return r(),t.subscribe(r)},[t]),g.jsx(`div`,{ref:n,className:`react-flow__viewport xyflow__viewport react-flow__container`,style:{transform:mx(r)},children:e})}var gx=e=>e.panZoom?.syncViewport;function _x(e){return e.connection.inProgress?{...e.connection,to:u0(e.connection.to,e.transform)}:{...e.connection}}var vx=e=>({nodesConnectable:e.nodesConnectable,isValid:e.connection.isValid,inProgress:e.connection.inProgress,width:e.width,height:e.height});function yx({containerStyle:e,style:t,type:n,component:r}){let{nodesConnectable:i,width:a,height:o,isValid:s,inProgress:c}=Q(vx,m4);return a&&i&&c?g.jsx(`svg`,{style:e,width:a,height:o,className:`react-flow__connectionline react-flow__container`,children:g.jsx(`g`,{className:ec([`react-flow__connection`,S0(s)]),children:g.jsx(bx,{style:t,type:n,CustomComponent:r,isValid:s})})}):null}var bx=({style:e,type:t=a1.Bezier,CustomComponent:n,isValid:r})=>{let{inProgress:i,from:a,fromNode:o,fromHandle:s,fromPosition:c,to:l,toNode:u,toHandle:d,toPosition:f,pointer:p}=Q(_x,m4);if(!i)return;if(n)return g.jsx(n,{connectionLineType:t,connectionLineStyle:e,fromNode:o,fromHandle:s,fromX:a.x,fromY:a.y,toX:l.x,toY:l.y,fromPosition:c,toPosition:f,connectionStatus:S0(r),toNode:u,toHandle:d,pointer:p});let m=``,h={sourceX:a.x,sourceY:a.y,sourcePosition:c,targetX:l.x,targetY:l.y,targetPosition:f};switch(t){case a1.Bezier:[m]=ov(h);break;case a1.SimpleBezier:[m]=m8(h);break;case a1.Step:[m]=bv({...h,borderRadius:0});break;case a1.SmoothStep:[m]=bv(h);break;default:[m]=pv(h)}return g.jsx(`path`,{d:m,fill:`none`,className:`react-flow__connection-path`,style:e})};bx.displayName=`ConnectionLine`;var xx={};function Sx(e=xx){f.useRef(e),v4(),f.useEffect(()=>{},[e])}function Cx({nodeTypes:e,edgeTypes:t,onInit:n,onNodeClick:r,onEdgeClick:i,onNodeDoubleClick:a,onEdgeDoubleClick:o,onNodeMouseEnter:s,onNodeMouseMove:c,onNodeMouseLeave:l,onNodeContextMenu:u,onSelectionContextMenu:d,onSelectionStart:p,onSelectionEnd:m,connectionLineType:h,connectionLineStyle:_,connectionLineComponent:v,connectionLineContainerStyle:y,selectionKeyCode:b,selectionOnDrag:x,selectionMode:S,multiSelectionKeyCode:C,panActivationKeyCode:w,zoomActivationKeyCode:T,deleteKeyCode:E,onlyRenderVisibleElements:D,elementsSelectable:O,defaultViewport:k,translateExtent:A,minZoom:j,maxZoom:M,preventScrolling:ee,defaultMarkerColor:N,zoomOnScroll:te,zoomOnPinch:ne,panOnScroll:P,panOnScrollSpeed:re,panOnScrollMode:ie,zoomOnDoubleClick:F,panOnDrag:ae,autoPanOnSelection:oe,onPaneClick:se,onPaneMouseEnter:ce,onPaneMouseMove:le,onPaneMouseLeave:ue,onPaneScroll:de,onPaneContextMenu:I,paneClickDistance:L,nodeClickDistance:fe,onEdgeContextMenu:pe,onEdgeMouseEnter:me,onEdgeMouseMove:he,onEdgeMouseLeave:ge,reconnectRadius:R,onReconnect:_e,onReconnectStart:ve,onReconnectEnd:ye,noDragClassName:be,noWheelClassName:xe,noPanClassName:Se,disableKeyboardA11y:Ce,nodeExtent:we,rfId:Te,viewport:Ee,onViewportChange:et,nodesDraggable:tt}){return Sx(e),Sx(t),v4(),f.useRef(!1),f.useEffect(()=>{},[]),function(e){let t=p6(),n=f.useRef(!1);f.useEffect(()=>{!n.current&&t.viewportInitialized&&e&&(setTimeout(()=>e(t),1),n.current=!0)},[e,t.viewportInitialized])}(n),function(e){let t=Q(gx),n=v4();return f.useEffect(()=>{e&&(t?.(e),n.setState({transform:[e.x,e.y,e.zoom]}))},[e,t]),null}(Ee),g.jsx(xb,{onPaneClick:se,onPaneMouseEnter:ce,onPaneMouseMove:le,onPaneMouseLeave:ue,onPaneContextMenu:I,onPaneScroll:de,paneClickDistance:L,deleteKeyCode:E,selectionKeyCode:b,selectionOnDrag:x,selectionMode:S,onSelectionStart:p,onSelectionEnd:m,multiSelectionKeyCode:C,panActivationKeyCode:w,zoomActivationKeyCode:T,elementsSelectable:O,zoomOnScroll:te,zoomOnPinch:ne,zoomOnDoubleClick:F,panOnScroll:P,panOnScrollSpeed:re,panOnScrollMode:ie,panOnDrag:ae,autoPanOnSelection:oe,defaultViewport:k,translateExtent:A,minZoom:j,maxZoom:M,onSelectionContextMenu:d,preventScrolling:ee,noDragClassName:be,noWheelClassName:xe,noPanClassName:Se,disableKeyboardA11y:Ce,onViewportChange:et,isControlledViewport:!!Ee,children:g.jsxs(hx,{children:[g.jsx(px,{edgeTypes:t,onEdgeClick:i,onEdgeDoubleClick:o,onReconnect:_e,onReconnectStart:ve,onReconnectEnd:ye,onlyRenderVisibleElements:D,onEdgeContextMenu:pe,onEdgeMouseEnter:me,onEdgeMouseMove:he,onEdgeMouseLeave:ge,reconnectRadius:R,defaultMarkerColor:N,noPanClassName:Se,disableKeyboardA11y:Ce,rfId:Te}),g.jsx(yx,{style:_,type:h,component:v,containerStyle:y}),g.jsx(`div`,{className:`react-flow__edgelabel-renderer`}),g.jsx(n8,{nodeTypes:e,onNodeClick:r,onNodeDoubleClick:a,onNodeMouseEnter:s,onNodeMouseMove:c,onNodeMouseLeave:l,onNodeContextMenu:u,nodeClickDistance:fe,onlyRenderVisibleElements:D,noPanClassName:Se,noDragClassName:be,disableKeyboardA11y:Ce,nodeExtent:we,rfId:Te,nodesDraggable:tt}),g.jsx(`div`,{className:`react-flow__viewport-portal`})]})})}Cx.displayName=`GraphView`;var wx=f.memo(Cx),Tx=c0(`React Flow`,`https://reactflow.dev/`),Ex=({nodes:e,edges:t,defaultNodes:n,defaultEdges:r,width:i,height:a,fitView:o,fitViewOptions:s,minZoom:c=.5,maxZoom:l=2,nodeOrigin:u,nodeExtent:d,zIndexMode:f=`basic`}={})=>{let p=new Map,m=new Map,h=new Map,g=new Map,_=r??t??[],v=n??e??[],y=u??[0,0],b=d??T_;vy(h,g,_);let{nodesInitialized:x}=ly(v,p,m,{nodeOrigin:y,nodeExtent:b,zIndexMode:f}),S=[0,0,1];if(o&&i&&a){let{x:e,y:t,zoom:n}=m0(p1(p,{filter:e=>!(!e.width&&!e.initialWidth||!e.height&&!e.initialHeight)}),i,a,c,l,s?.padding??.1);S=[e,t,n]}return{rfId:`1`,width:i??0,height:a??0,transform:S,nodes:v,nodesInitialized:x,nodeLookup:p,parentLookup:m,edges:_,edgeLookup:g,connectionLookup:h,onNodesChange:null,onEdgesChange:null,hasDefaultNodes:n!==void 0,hasDefaultEdges:r!==void 0,panZoom:null,minZoom:c,maxZoom:l,translateExtent:T_,nodeExtent:b,nodesSelectionActive:!1,userSelectionActive:!1,userSelectionRect:null,connectionMode:t1.Strict,domNode:null,paneDragging:!1,noPanClassName:`nopan`,nodeOrigin:y,nodeDragThreshold:1,connectionDragThreshold:1,snapGrid:[15,15],snapToGrid:!1,nodesDraggable:!0,nodesConnectable:!0,nodesFocusable:!0,edgesFocusable:!0,edgesReconnectable:!0,elementsSelectable:!0,elevateNodesOnSelect:!0,elevateEdgesOnSelect:!0,selectNodesOnDrag:!0,multiSelectionActive:!1,fitViewQueued:o??!1,fitViewOptions:s,fitViewResolver:null,connection:{...i1},connectionClickStartHandle:null,connectOnClick:!0,ariaLiveMessage:``,autoPanOnConnect:!0,autoPanOnNodeDrag:!0,autoPanOnNodeFocus:!0,autoPanSpeed:15,connectionRadius:20,onError:Tx,isValidConnection:void 0,onSelectionChangeHandlers:[],lib:`react`,debug:!1,ariaLabelConfig:e1,zIndexMode:f,defaultEdgeOptions:void 0,onNodesChangeMiddlewareMap:new Map,onEdgesChangeMiddlewareMap:new Map,onNodesDelete:void 0,onEdgesDelete:void 0,onDelete:void 0,onBeforeDelete:void 0,onViewportChangeStart:void 0,onViewportChange:void 0,onViewportChangeEnd:void 0,onNodeDragStart:void 0,onNodeDrag:void 0,onNodeDragStop:void 0,onSelectionDragStart:void 0,onSelectionDrag:void 0,onSelectionDragStop:void 0,onMoveStart:void 0,onMove:void 0,onMoveEnd:void 0,onConnect:void 0,onConnectStart:void 0,onConnectEnd:void 0,onClickConnectStart:void 0,onClickConnectEnd:void 0}},e5=({nodes:e,edges:t,defaultNodes:n,defaultEdges:r,width:i,height:a,fitView:o,fitViewOptions:s,minZoom:c,maxZoom:l,nodeOrigin:u,nodeExtent:d,zIndexMode:f})=>p4((p,m)=>{async function h(){let{nodeLookup:e,panZoom:t,fitViewOptions:n,fitViewResolver:r,width:i,height:a,minZoom:o,maxZoom:s}=m();t&&(await _1({nodes:e,width:i,height:a,panZoom:t,minZoom:o,maxZoom:s},n),r?.resolve(!0),p({fitViewResolver:null}))}return{...Ex({nodes:e,edges:t,width:i,height:a,fitView:o,fitViewOptions:s,minZoom:c,maxZoom:l,nodeOrigin:u,nodeExtent:d,defaultNodes:n,defaultEdges:r,zIndexMode:f}),setNodes:e=>{let{nodeLookup:t,parentLookup:n,nodeOrigin:r,nodeExtent:i,elevateNodesOnSelect:a,fitViewQueued:o,zIndexMode:s,nodesSelectionActive:c}=m(),{nodesInitialized:l,hasSelectedNodes:u}=ly(e,t,n,{nodeOrigin:r,nodeExtent:i,elevateNodesOnSelect:a,checkEquality:!0,zIndexMode:s}),d=c&&u;o&&l?(h(),p({nodes:e,nodesInitialized:l,fitViewQueued:!1,fitViewOptions:void 0,nodesSelectionActive:d})):p({nodes:e,nodesInitialized:l,nodesSelectionActive:d})},setEdges:e=>{let{connectionLookup:t,edgeLookup:n}=m();vy(t,n,e),p({edges:e})},setDefaultNodesAndEdges:(e,t)=>{if(e){let{setNodes:t}=m();t(e),p({hasDefaultNodes:!0})}if(t){let{setEdges:e}=m();e(t),p({hasDefaultEdges:!0})}},updateNodeInternals:e=>{let{triggerNodeChanges:t,nodeLookup:n,parentLookup:r,domNode:i,nodeOrigin:a,nodeExtent:o,debug:s,fitViewQueued:c,zIndexMode:l}=m(),{changes:u,updatedInternals:d}=hy(e,n,r,i,a,o,l);d&&(oy(n,r,{nodeOrigin:a,nodeExtent:o,zIndexMode:l}),c?(h(),p({fitViewQueued:!1,fitViewOptions:void 0})):p({}),u?.length>0&&(s&&console.log(`React Flow: trigger node changes`,u),t?.(u)))},updateNodePositions:(e,t=!1)=>{let n=[],r=[],{nodeLookup:i,triggerNodeChanges:a,connection:o,updateConnection:s,onNodesChangeMiddlewareMap:c}=m();for(let[a,c]of e){let e=i.get(a),l=!!(e?.expandParent&&e?.parentId&&c?.position),u={id:a,type:`position`,position:l?{x:Math.max(0,c.position.x),y:Math.max(0,c.position.y)}:c.position,dragging:t};if(e&&o.inProgress&&o.fromNode.id===e.id){let t=wv(e,o.fromHandle,K.Left,!0);s({...o,from:t})}l&&e.parentId&&n.push({id:a,parentId:e.parentId,rect:{...c.internals.positionAbsolute,width:c.measured.width??0,height:c.measured.height??0}}),r.push(u)}if(n.length>0){let{parentLookup:e,nodeOrigin:t}=m(),a=my(n,i,e,t);r.push(...a)}for(let e of c.values())r=e(r);a(r)},triggerNodeChanges:e=>{let{onNodesChange:t,setNodes:n,nodes:r,hasDefaultNodes:i,debug:a}=m();e?.length&&(i&&n(function(e,t){return C3(e,t)}(e,r)),a&&console.log(`React Flow: trigger node changes`,e),t?.(e))},triggerEdgeChanges:e=>{let{onEdgesChange:t,setEdges:n,edges:r,hasDefaultEdges:i,debug:a}=m();e?.length&&(i&&n(function(e,t){return C3(e,t)}(e,r)),a&&console.log(`React Flow: trigger edge changes`,e),t?.(e))},addSelectedNodes:e=>{let{multiSelectionActive:t,edgeLookup:n,nodeLookup:r,triggerNodeChanges:i,triggerEdgeChanges:a}=m();t?i(e.map(e=>T3(e,!0))):(i(E3(r,new Set([...e]))),a(E3(n)))},addSelectedEdges:e=>{let{multiSelectionActive:t,edgeLookup:n,nodeLookup:r,triggerNodeChanges:i,triggerEdgeChanges:a}=m();t?a(e.map(e=>T3(e,!0))):(a(E3(n,new Set([...e]))),i(E3(r,new Set)))},unselectNodesAndEdges:({nodes:e,edges:t}={})=>{let{edges:n,nodes:r,nodeLookup:i,triggerNodeChanges:a,triggerEdgeChanges:o}=m(),s=e||r,c=t||n,l=[];for(let e of s)e.selected&&l.push(T3(e.id,!1));let u=[];for(let e of c)e.selected&&u.push(T3(e.id,!1));a(l),o(u)},setMinZoom:e=>{let{panZoom:t,maxZoom:n}=m();t?.setScaleExtent([e,n]),p({minZoom:e})},setMaxZoom:e=>{let{panZoom:t,minZoom:n}=m();t?.setScaleExtent([n,e]),p({maxZoom:e})},setTranslateExtent:e=>{m().panZoom?.setTranslateExtent(e),p({translateExtent:e})},resetSelectedElements:()=>{let{edges:e,nodes:t,triggerNodeChanges:n,triggerEdgeChanges:r,elementsSelectable:i}=m();if(!i)return;let a=t.reduce((e,t)=>t.selected?[...e,T3(t.id,!1)]:e,[]),o=e.reduce((e,t)=>t.selected?[...e,T3(t.id,!1)]:e,[]);n(a),r(o)},setNodeExtent:e=>{let{nodes:t,nodeLookup:n,parentLookup:r,nodeOrigin:i,elevateNodesOnSelect:a,nodeExtent:o,zIndexMode:s}=m();(e[0][0]!==o[0][0]||e[0][1]!==o[0][1]||e[1][0]!==o[1][0]||e[1][1]!==o[1][1])&&(ly(t,n,r,{nodeOrigin:i,nodeExtent:e,elevateNodesOnSelect:a,checkEquality:!1,zIndexMode:s}),p({nodeExtent:e}))},panBy:e=>{let{transform:t,width:n,height:r,panZoom:i,translateExtent:a}=m();return gy({delta:e,panZoom:i,transform:t,translateExtent:a,width:n,height:r})},setCenter:async(e,t,n)=>{let{width:r,height:i,maxZoom:a,panZoom:o}=m();if(!o)return!1;let s=n?.zoom===void 0?a:n.zoom;return await o.setViewport({x:r/2-e*s,y:i/2-t*s,zoom:s},{duration:n?.duration,ease:n?.ease,interpolate:n?.interpolate}),!0},cancelConnection:()=>{p({connection:{...i1}})},updateConnection:e=>{p({connection:e})},reset:()=>p({...Ex()})}},Object.is);function t5({initialNodes:e,initialEdges:t,defaultNodes:n,defaultEdges:r,initialWidth:i,initialHeight:a,initialMinZoom:o,initialMaxZoom:s,initialFitViewOptions:c,fitView:l,nodeOrigin:u,nodeExtent:d,zIndexMode:p,children:m}){let[h]=f.useState(()=>e5({nodes:e,edges:t,defaultNodes:n,defaultEdges:r,width:i,height:a,fitView:l,minZoom:o,maxZoom:s,fitViewOptions:c,nodeOrigin:u,nodeExtent:d,zIndexMode:p}));return g.jsx(g4,{value:h,children:g.jsx(u6,{children:g.jsx(cb,{children:m})})})}function n5({children:e,nodes:t,edges:n,defaultNodes:r,defaultEdges:i,width:a,height:o,fitView:s,fitViewOptions:c,minZoom:l,maxZoom:u,nodeOrigin:d,nodeExtent:p,zIndexMode:m}){return f.useContext(h4)?g.jsx(g.Fragment,{children:e}):g.jsx(t5,{initialNodes:t,initialEdges:n,defaultNodes:r,defaultEdges:i,initialWidth:a,initialHeight:o,fitView:s,initialFitViewOptions:c,initialMinZoom:l,initialMaxZoom:u,nodeOrigin:d,nodeExtent:p,zIndexMode:m,children:e})}var r5={width:`100%`,height:`100%`,overflow:`hidden`,position:`relative`,zIndex:0},i5=o6(function({nodes:e,edges:t,defaultNodes:n,defaultEdges:r,className:i,nodeTypes:a,edgeTypes:o,onNodeClick:s,onEdgeClick:c,onInit:l,onMove:u,onMoveStart:d,onMoveEnd:p,onConnect:m,onConnectStart:h,onConnectEnd:_,onClickConnectStart:v,onClickConnectEnd:y,onNodeMouseEnter:b,onNodeMouseMove:x,onNodeMouseLeave:S,onNodeContextMenu:C,onNodeDoubleClick:w,onNodeDragStart:T,onNodeDrag:E,onNodeDragStop:D,onNodesDelete:O,onEdgesDelete:k,onDelete:A,onSelectionChange:j,onSelectionDragStart:M,onSelectionDrag:ee,onSelectionDragStop:N,onSelectionContextMenu:te,onSelectionStart:ne,onSelectionEnd:P,onBeforeDelete:re,connectionMode:ie,connectionLineType:F=a1.Bezier,connectionLineStyle:ae,connectionLineComponent:oe,connectionLineContainerStyle:se,deleteKeyCode:ce=`Backspace`,selectionKeyCode:le=`Shift`,selectionOnDrag:ue=!1,selectionMode:de=r1.Full,panActivationKeyCode:I=`Space`,multiSelectionKeyCode:L=h0()?`Meta`:`Control`,zoomActivationKeyCode:fe=h0()?`Meta`:`Control`,snapToGrid:pe,snapGrid:me,onlyRenderVisibleElements:he=!1,selectNodesOnDrag:ge,nodesDraggable:R,autoPanOnNodeFocus:_e,nodesConnectable:ve,nodesFocusable:ye,nodeOrigin:be=u3,edgesFocusable:xe,edgesReconnectable:Se,elementsSelectable:Ce=!0,defaultViewport:we=d3,minZoom:Te=.5,maxZoom:Ee=2,translateExtent:et=T_,preventScrolling:tt=!0,nodeExtent:nt,defaultMarkerColor:rt=`#b1b1b7`,zoomOnScroll:it=!0,zoomOnPinch:at=!0,panOnScroll:ot=!1,panOnScrollSpeed:st=.5,panOnScrollMode:ct=n1.Free,zoomOnDoubleClick:lt=!0,panOnDrag:ut=!0,onPaneClick:dt,onPaneMouseEnter:ft,onPaneMouseMove:pt,onPaneMouseLeave:mt,onPaneScroll:ht,onPaneContextMenu:gt,paneClickDistance:_t=1,nodeClickDistance:vt=0,children:yt,onReconnect:bt,onReconnectStart:xt,onReconnectEnd:St,onEdgeContextMenu:Ct,onEdgeDoubleClick:wt,onEdgeMouseEnter:Tt,onEdgeMouseMove:Et,onEdgeMouseLeave:en,reconnectRadius:tn=10,onNodesChange:nn,onEdgesChange:rn,noDragClassName:an=`nodrag`,noWheelClassName:on=`nowheel`,noPanClassName:sn=`nopan`,fitView:cn,fitViewOptions:ln,connectOnClick:z,attributionPosition:un,proOptions:dn,defaultEdgeOptions:fn,elevateNodesOnSelect:pn=!0,elevateEdgesOnSelect:mn=!1,disableKeyboardA11y:hn=!1,autoPanOnConnect:gn,autoPanOnNodeDrag:_n,autoPanOnSelection:vn=!0,autoPanSpeed:yn,connectionRadius:bn,isValidConnection:xn,onError:Sn,style:B,id:Cn,nodeDragThreshold:wn,connectionDragThreshold:Tn,viewport:En,onViewportChange:er,width:tr,height:nr,colorMode:rr=`light`,debug:ir,onScroll:ar,ariaLabelConfig:or,zIndexMode:sr=`basic`,...cr},lr){let ur=Cn||`1`,dr=_3(rr),fr=f.useCallback(e=>{e.currentTarget.scrollTo({top:0,left:0,behavior:`instant`}),ar?.(e)},[ar]);return g.jsx(`div`,{"data-testid":`rf__wrapper`,...cr,onScroll:fr,style:{...B,...r5},ref:lr,className:ec([`react-flow`,i,dr]),id:Cn,role:`application`,children:g.jsxs(n5,{nodes:e,edges:t,width:tr,height:nr,fitView:cn,fitViewOptions:ln,minZoom:Te,maxZoom:Ee,nodeOrigin:be,nodeExtent:nt,zIndexMode:sr,children:[g.jsx(h3,{nodes:e,edges:t,defaultNodes:n,defaultEdges:r,onConnect:m,onConnectStart:h,onConnectEnd:_,onClickConnectStart:v,onClickConnectEnd:y,nodesDraggable:R,autoPanOnNodeFocus:_e,nodesConnectable:ve,nodesFocusable:ye,edgesFocusable:xe,edgesReconnectable:Se,elementsSelectable:Ce,elevateNodesOnSelect:pn,elevateEdgesOnSelect:mn,minZoom:Te,maxZoom:Ee,nodeExtent:nt,onNodesChange:nn,onEdgesChange:rn,snapToGrid:pe,snapGrid:me,connectionMode:ie,translateExtent:et,connectOnClick:z,defaultEdgeOptions:fn,fitView:cn,fitViewOptions:ln,onNodesDelete:O,onEdgesDelete:k,onDelete:A,onNodeDragStart:T,onNodeDrag:E,onNodeDragStop:D,onSelectionDrag:ee,onSelectionDragStart:M,onSelectionDragStop:N,onMove:u,onMoveStart:d,onMoveEnd:p,noPanClassName:sn,nodeOrigin:be,rfId:ur,autoPanOnConnect:gn,autoPanOnNodeDrag:_n,autoPanSpeed:yn,onError:Sn,connectionRadius:bn,isValidConnection:xn,selectNodesOnDrag:ge,nodeDragThreshold:wn,connectionDragThreshold:Tn,onBeforeDelete:re,debug:ir,ariaLabelConfig:or,zIndexMode:sr}),g.jsx(wx,{onInit:l,onNodeClick:s,onEdgeClick:c,onNodeMouseEnter:b,onNodeMouseMove:x,onNodeMouseLeave:S,onNodeContextMenu:C,onNodeDoubleClick:w,nodeTypes:a,edgeTypes:o,connectionLineType:F,connectionLineStyle:ae,connectionLineComponent:oe,connectionLineContainerStyle:se,selectionKeyCode:le,selectionOnDrag:ue,selectionMode:de,deleteKeyCode:ce,multiSelectionKeyCode:L,panActivationKeyCode:I,zoomActivationKeyCode:fe,onlyRenderVisibleElements:he,defaultViewport:we,translateExtent:et,minZoom:Te,maxZoom:Ee,preventScrolling:tt,zoomOnScroll:it,zoomOnPinch:at,zoomOnDoubleClick:lt,panOnScroll:ot,panOnScrollSpeed:st,panOnScrollMode:ct,panOnDrag:ut,autoPanOnSelection:vn,onPaneClick:dt,onPaneMouseEnter:ft,onPaneMouseMove:pt,onPaneMouseLeave:mt,onPaneScroll:ht,onPaneContextMenu:gt,paneClickDistance:_t,nodeClickDistance:vt,onSelectionContextMenu:te,onSelectionStart:ne,onSelectionEnd:P,onReconnect:bt,onReconnectStart:xt,onReconnectEnd:St,onEdgeContextMenu:Ct,onEdgeDoubleClick:wt,onEdgeMouseEnter:Tt,onEdgeMouseMove:Et,onEdgeMouseLeave:en,reconnectRadius:tn,defaultMarkerColor:rt,noDragClassName:an,noWheelClassName:on,noPanClassName:sn,rfId:ur,disableKeyboardA11y:hn,nodeExtent:nt,viewport:En,onViewportChange:er,nodesDraggable:R}),g.jsx(l3,{onSelectionChange:j}),yt,g.jsx(r3,{proOptions:dn,position:un}),g.jsx(e3,{rfId:ur,disableKeyboardA11y:hn})]})})});w_.error014();function a5({dimensions:e,lineWidth:t,variant:n,className:r}){return g.jsx(`path`,{strokeWidth:t,d:`M${e[0]/2} 0 V${e[1]} M0 ${e[1]/2} H${e[0]}`,className:ec([`react-flow__background-pattern`,n,r])})}function o5({radius:e,className:t}){return g.jsx(`circle`,{cx:e,cy:e,r:e,className:ec([`react-flow__background-pattern`,`dots`,t])})}var s5;{let e=s5||={};e.Lines=`lines`,e.Dots=`dots`,e.Cross=`cross`}var c5={[s5.Dots]:1,[s5.Lines]:1,[s5.Cross]:6},l5=e=>({transform:e.transform,patternId:`pattern-${e.rfId}`});function u5({id:e,variant:t=s5.Dots,gap:n=20,size:r,lineWidth:i=1,offset:a=0,color:o,bgColor:s,style:c,className:l,patternClassName:u}){let d=f.useRef(null),{transform:p,patternId:m}=Q(l5,m4),h=r||c5[t],_=t===s5.Dots,v=t===s5.Cross,y=Array.isArray(n)?n:[n,n],b=[y[0]*p[2]||1,y[1]*p[2]||1],x=h*p[2],S=Array.isArray(a)?a:[a,a],C=v?[x,x]:b,w=[S[0]*p[2]+C[0]/2,S[1]*p[2]+C[1]/2],T=`${m}${e||``}`;return g.jsxs(`svg`,{className:ec([`react-flow__background`,l]),style:{...c,...v6,"--xy-background-color-props":s,"--xy-background-pattern-color-props":o},ref:d,"data-testid":`rf__background`,children:[g.jsx(`pattern`,{id:T,x:p[0]%b[0],y:p[1]%b[1],width:b[0],height:b[1],patternUnits:`userSpaceOnUse`,patternTransform:`translate(-${w[0]},-${w[1]})`,children:_?g.jsx(o5,{radius:x/2,className:u}):g.jsx(a5,{dimensions:C,lineWidth:i,variant:t,className:u})}),g.jsx(`rect`,{x:`0`,y:`0`,width:`100%`,height:`100%`,fill:`url(#${T})`})]})}u5.displayName=`Background`;var d5=f.memo(u5);function f5(){return g.jsx(`svg`,{xmlns:`http://www.w3.org/2000/svg`,viewBox:`0 0 32 32`,children:g.jsx(`path`,{d:`M32 18.133H18.133V32h-4.266V18.133H0v-4.266h13.867V0h4.266v13.867H32z`})})}function p5(){return g.jsx(`svg`,{xmlns:`http://www.w3.org/2000/svg`,viewBox:`0 0 32 5`,children:g.jsx(`path`,{d:`M0 0h32v4.2H0z`})})}function m5(){return g.jsx(`svg`,{xmlns:`http://www.w3.org/2000/svg`,viewBox:`0 0 32 30`,children:g.jsx(`path`,{d:`M3.692 4.63c0-.53.4-.938.939-.938h5.215V0H4.708C2.13 0 0 2.054 0 4.63v5.216h3.692V4.631zM27.354 0h-5.2v3.692h5.17c.53 0 .984.4.984.939v5.215H32V4.631A4.624 4.624 0 0027.354 0zm.954 24.83c0 .532-.4.94-.939.94h-5.215v3.768h5.215c2.577 0 4.631-2.13 4.631-4.707v-5.139h-3.692v5.139zm-23.677.94c-.531 0-.939-.4-.939-.94v-5.138H0v5.139c0 2.577 2.13 4.707 4.708 4.707h5.138V25.77H4.631z`})})}function h5(){return g.jsx(`svg`,{xmlns:`http://www.w3.org/2000/svg`,viewBox:`0 0 25 32`,children:g.jsx(`path`,{d:`M21.333 10.667H19.81V7.619C19.81 3.429 16.38 0 12.19 0 8 0 4.571 3.429 4.571 7.619v3.048H3.048A3.056 3.056 0 000 13.714v15.238A3.056 3.056 0 003.048 32h18.285a3.056 3.056 0 003.048-3.048V13.714a3.056 3.056 0 00-3.048-3.047zM12.19 24.533a3.056 3.056 0 01-3.047-3.047 3.056 3.056 0 013.047-3.048 3.056 3.056 0 013.048 3.048 3.056 3.056 0 01-3.048 3.047zm4.724-13.866H7.467V7.619c0-2.59 2.133-4.724 4.723-4.724 2.591 0 4.724 2.133 4.724 4.724v3.048z`})})}function g5(){return g.jsx(`svg`,{xmlns:`http://www.w3.org/2000/svg`,viewBox:`0 0 25 32`,children:g.jsx(`path`,{d:`M21.333 10.667H19.81V7.619C19.81 3.429 16.38 0 12.19 0c-4.114 1.828-1.37 2.133.305 2.438 1.676.305 4.42 2.59 4.42 5.181v3.048H3.047A3.056 3.056 0 000 13.714v15.238A3.056 3.056 0 003.048 32h18.285a3.056 3.056 0 003.048-3.048V13.714a3.056 3.056 0 00-3.048-3.047zM12.19 24.533a3.056 3.056 0 01-3.047-3.047 3.056 3.056 0 013.047-3.048 3.056 3.056 0 013.048 3.048 3.056 3.056 0 01-3.048 3.047z`})})}function _5({children:e,className:t,...n}){return g.jsx(`button`,{type:`button`,className:ec([`react-flow__controls-button`,t]),...n,children:e})}var v5=e=>({isInteractive:e.nodesDraggable||e.nodesConnectable||e.elementsSelectable,minZoomReached:e.transform[2]<=e.minZoom,maxZoomReached:e.transform[2]>=e.maxZoom,ariaLabelConfig:e.ariaLabelConfig});function y5({style:e,showZoom:t=!0,showFitView:n=!0,showInteractive:r=!0,fitViewOptions:i,onZoomIn:a,onZoomOut:o,onFitView:s,onInteractiveChange:c,className:l,children:u,position:d=`bottom-left`,orientation:f=`vertical`,"aria-label":p}){let m=v4(),{isInteractive:h,minZoomReached:_,maxZoomReached:v,ariaLabelConfig:y}=Q(v5,m4),{zoomIn:b,zoomOut:x,fitView:S}=p6();return g.jsxs(t3,{className:ec([`react-flow__controls`,f===`horizontal`?`horizontal`:`vertical`,l]),position:d,style:e,"data-testid":`rf__controls`,"aria-label":p??y[`controls.ariaLabel`],children:[t&&g.jsxs(g.Fragment,{children:[g.jsx(_5,{onClick:()=>{b(),a?.()},className:`react-flow__controls-zoomin`,title:y[`controls.zoomIn.ariaLabel`],"aria-label":y[`controls.zoomIn.ariaLabel`],disabled:v,children:g.jsx(f5,{})}),g.jsx(_5,{onClick:()=>{x(),o?.()},className:`react-flow__controls-zoomout`,title:y[`controls.zoomOut.ariaLabel`],"aria-label":y[`controls.zoomOut.ariaLabel`],disabled:_,children:g.jsx(p5,{})})]}),n&&g.jsx(_5,{className:`react-flow__controls-fitview`,onClick:()=>{S(i),s?.()},title:y[`controls.fitView.ariaLabel`],"aria-label":y[`controls.fitView.ariaLabel`],children:g.jsx(m5,{})}),r&&g.jsx(_5,{className:`react-flow__controls-interactive`,onClick:()=>{m.setState({nodesDraggable:!h,nodesConnectable:!h,elementsSelectable:!h}),c?.(!h)},title:y[`controls.interactive.ariaLabel`],"aria-label":y[`controls.interactive.ariaLabel`],children:h?g.jsx(g5,{}):g.jsx(h5,{})}),u]})}y5.displayName=`Controls`,f.memo(y5);var b5=f.memo(function({id:e,x:t,y:n,width:r,height:i,style:a,color:o,strokeColor:s,strokeWidth:c,className:l,borderRadius:u,shapeRendering:d,selected:f,onClick:p}){let{background:m,backgroundColor:h}=a||{},_=o||m||h;return g.jsx(`rect`,{className:ec([`react-flow__minimap-node`,{selected:f},l]),x:t,y:n,rx:u,ry:u,width:r,height:i,style:{fill:_,stroke:s,strokeWidth:c},shapeRendering:d,onClick:p?t=>p(t,e):void 0})}),x5=e=>e.nodes.map(e=>e.id),S5=e=>e instanceof Function?e:()=>e,C5=f.memo(function({id:e,nodeColorFunc:t,nodeStrokeColorFunc:n,nodeClassNameFunc:r,nodeBorderRadius:i,nodeStrokeWidth:a,shapeRendering:o,NodeComponent:s,onClick:c}){let{node:l,x:u,y:d,width:f,height:p}=Q(t=>{let n=t.nodeLookup.get(e);if(!n)return{node:void 0,x:0,y:0,width:0,height:0};let r=n.internals.userNode,{x:i,y:a}=n.internals.positionAbsolute,{width:o,height:s}=_0(r);return{node:r,x:i,y:a,width:o,height:s}},m4);return!l||l.hidden||!v0(l)?null:g.jsx(s,{x:u,y:d,width:f,height:p,style:l.style,selected:!!l.selected,className:r(l),color:t(l),borderRadius:i,strokeColor:n(l),strokeWidth:a,shapeRendering:o,onClick:c,id:l.id})}),w5=f.memo(function({nodeStrokeColor:e,nodeColor:t,nodeClassName:n=``,nodeBorderRadius:r=5,nodeStrokeWidth:i,nodeComponent:a=b5,onClick:o}){let s=Q(x5,m4),c=S5(t),l=S5(e),u=S5(n),d=typeof window>`u`||window.chrome?`crispEdges`:`geometricPrecision`;return g.jsx(g.Fragment,{children:s.map(e=>g.jsx(C5,{id:e,nodeColorFunc:c,nodeStrokeColorFunc:l,nodeClassNameFunc:u,nodeBorderRadius:r,nodeStrokeWidth:i,NodeComponent:a,onClick:o,shapeRendering:d},e))})}),T5=200,E5=150,e7=e=>!e.hidden,t7=e=>{let t={x:-e.transform[0]/e.transform[2],y:-e.transform[1]/e.transform[2],width:e.width/e.transform[2],height:e.height/e.transform[2]},n=!1;for(let t of e.nodeLookup.values())if(!t.hidden){n=!0;break}return{viewBB:t,boundingRect:n?r0(p1(e.nodeLookup,{filter:e7}),t):t,rfId:e.rfId,panZoom:e.panZoom,translateExtent:e.translateExtent,flowWidth:e.width,flowHeight:e.height,ariaLabelConfig:e.ariaLabelConfig}},n7=(e,t)=>e.x===t.x&&e.y===t.y&&e.width===t.width&&e.height===t.height,r7=(e,t)=>n7(e.viewBB,t.viewBB)&&n7(e.boundingRect,t.boundingRect)&&e.rfId===t.rfId&&e.panZoom===t.panZoom&&e.translateExtent===t.translateExtent&&e.flowWidth===t.flowWidth&&e.flowHeight===t.flowHeight&&e.ariaLabelConfig===t.ariaLabelConfig,i7=`react-flow__minimap-desc`;function a7({style:e,className:t,nodeStrokeColor:n,nodeColor:r,nodeClassName:i=``,nodeBorderRadius:a=5,nodeStrokeWidth:o,nodeComponent:s,bgColor:c,maskColor:l,maskStrokeColor:u,maskStrokeWidth:d,position:p=`bottom-right`,onClick:m,onNodeClick:h,pannable:_=!1,zoomable:v=!1,ariaLabel:y,inversePan:b,zoomStep:x=1,offsetScale:S=5}){let C=v4(),w=f.useRef(null),{boundingRect:T,panZoom:E,viewBB:D,rfId:O,translateExtent:k,flowWidth:A,flowHeight:j,ariaLabelConfig:M}=Q(t7,r7),ee=e?.width??T5,N=e?.height??E5,te=T.width/ee,ne=T.height/N,P=Math.max(te,ne),re=P*ee,ie=P*N,F=S*P,ae=T.x-(re-T.width)/2-F,oe=T.y-(ie-T.height)/2-F,se=re+F*2,ce=ie+F*2,le=`${i7}-${O}`,ue=f.useRef(0),de=f.useRef();ue.current=P,f.useEffect(()=>{let e=C.getState().panZoom;if(w.current&&e)return de.current=n2({domNode:w.current,panZoom:e,getTransform:()=>C.getState().transform,getViewScale:()=>ue.current}),()=>{de.current?.destroy()}},[E]),f.useEffect(()=>{de.current?.update({translateExtent:k,width:A,height:j,inversePan:b,pannable:_,zoomStep:x,zoomable:v})},[_,v,b,x,k,A,j]);let I=m?e=>{let[t,n]=de.current?.pointer(e)||[0,0];m(e,{x:t,y:n})}:void 0,L=f.useCallback((e,t)=>{let n=C.getState().nodeLookup.get(t).internals.userNode;h?.(e,n)},[h]),fe=h?L:void 0,pe=y??M[`minimap.ariaLabel`];return g.jsx(t3,{position:p,style:{...e,"--xy-minimap-background-color-props":typeof c==`string`?c:void 0,"--xy-minimap-mask-background-color-props":typeof l==`string`?l:void 0,"--xy-minimap-mask-stroke-color-props":typeof u==`string`?u:void 0,"--xy-minimap-mask-stroke-width-props":typeof d==`number`?d*P:void 0,"--xy-minimap-node-background-color-props":typeof r==`string`?r:void 0,"--xy-minimap-node-stroke-color-props":typeof n==`string`?n:void 0,"--xy-minimap-node-stroke-width-props":typeof o==`number`?o:void 0},className:ec([`react-flow__minimap`,t]),"data-testid":`rf__minimap`,children:g.jsxs(`svg`,{width:ee,height:N,viewBox:`${ae} ${oe} ${se} ${ce}`,className:`react-flow__minimap-svg`,role:`img`,"aria-labelledby":le,ref:w,onClick:I,children:[pe&&g.jsx(`title`,{id:le,children:pe}),g.jsx(w5,{onClick:fe,nodeColor:r,nodeStrokeColor:n,nodeBorderRadius:a,nodeClassName:i,nodeStrokeWidth:o,nodeComponent:s}),g.jsx(`path`,{className:`react-flow__minimap-mask`,d:`M${ae-F},${oe-F}h${se+F*2}v${ce+F*2}h${-se-F*2}z
        M${D.x},${D.y}h${D.width}v${D.height}h${-D.width}z`,fillRule:`evenodd`,pointerEvents:`none`})]})})}a7.displayName=`MiniMap`,f.memo(a7);var o7=e=>t=>e?`${Math.max(1/t.transform[2],1)}`:void 0,s7={[_2.Line]:`right`,[_2.Handle]:`bottom-right`};f.memo(function({nodeId:e,position:t,variant:n=_2.Handle,className:r,style:i=void 0,children:a,color:o,minWidth:s=10,minHeight:c=10,maxWidth:l=Number.MAX_VALUE,maxHeight:u=Number.MAX_VALUE,keepAspectRatio:d=!1,resizeDirection:p,autoScale:m=!0,shouldResize:h,onResizeStart:_,onResize:v,onResizeEnd:y}){let b=ab(),x=typeof e==`string`?e:b,S=v4(),C=f.useRef(null),w=n===_2.Handle,T=Q(f.useCallback(o7(w&&m),[w,m]),m4),E=f.useRef(null),D=t??s7[n];f.useEffect(()=>{if(C.current&&x)return E.current||=t4({domNode:C.current,nodeId:x,getStoreItems:()=>{let{nodeLookup:e,transform:t,snapGrid:n,snapToGrid:r,nodeOrigin:i,domNode:a}=S.getState();return{nodeLookup:e,transform:t,snapGrid:n,snapToGrid:r,nodeOrigin:i,paneDomNode:a}},onChange:(e,t)=>{let{triggerNodeChanges:n,nodeLookup:r,parentLookup:i,nodeOrigin:a}=S.getState(),o=[],s={x:e.x,y:e.y},c=r.get(x);if(c&&c.expandParent&&c.parentId){let t=c.origin??a,n=e.width??c.measured.width??0,l=e.height??c.measured.height??0,u=my([{id:c.id,parentId:c.parentId,rect:{width:n,height:l,...y0({x:e.x??c.position.x,y:e.y??c.position.y},{width:n,height:l},c.parentId,r,t)}}],r,i,a);o.push(...u),s.x=e.x?Math.max(t[0]*n,e.x):void 0,s.y=e.y?Math.max(t[1]*l,e.y):void 0}if(s.x!==void 0&&s.y!==void 0){let e={id:x,type:`position`,position:{...s}};o.push(e)}if(e.width!==void 0&&e.height!==void 0){let t={id:x,type:`dimensions`,resizing:!0,setAttributes:p?p===`horizontal`?`width`:`height`:!0,dimensions:{width:e.width,height:e.height}};o.push(t)}for(let e of t){let t={...e,type:`position`};o.push(t)}n(o)},onEnd:({width:e,height:t})=>{let n={id:x,type:`dimensions`,resizing:!1,dimensions:{width:e,height:t}};S.getState().triggerNodeChanges([n])}}),E.current.update({controlPosition:D,boundaries:{minWidth:s,minHeight:c,maxWidth:l,maxHeight:u},keepAspectRatio:d,resizeDirection:p,onResizeStart:_,onResize:v,onResizeEnd:y,shouldResize:h}),()=>{E.current?.destroy()}},[D,s,c,l,u,d,_,v,y,h]);let O=D.split(`-`);return g.jsx(`div`,{className:ec([`react-flow__resize-control`,`nodrag`,...O,n,r]),ref:C,style:{...i,scale:T,...o&&{[w?`backgroundColor`:`borderColor`]:o}},children:a})});var c7=4,l7=4,[u7,d7]=[8,4.5],f7=4,[p7,m7]=[u7+f7,19],h7=16;function g7(e,t){let n=_7(e),r=new Map(n.map((e,t)=>[e.left,t])),i=[],a=t.map(e=>y7(e,n,r.get(e.from.x),r.get(e.to.x)));for(let e of n)e.passages.forEach(S7);for(let[e,n]of t.entries())n.from.x!==n.to.x&&(i[e]=C7(n,a[e]));let o=[...t.entries()].filter(([,e])=>e.from.x===e.to.x);for(let[e,t]of V(o,([,e])=>e.from.x)){let[a,o]=[n[r.get(e)],n[r.get(e)+1]],s=o?o.left-a.right-p7:m7,c=T7(t.map(([,e])=>e),a,s);t.forEach(([e],t)=>i[e]=c[t])}return i}function _7(e){return[...V(e,e=>e.x)].map(([e,t])=>{let n=t.toSorted((e,t)=>e.y-t.y),r=[-1/0,...n.map(e=>e.y+e.height+c7)].map((e,t)=>({top:e,bottom:(n[t]?.y??1/0)-c7,crossings:[]}));return{left:e,right:e+n[0].width,boxes:n,passages:r}}).sort((e,t)=>e.left-t.left)}var v7=e=>e.to.x>e.from.x?e.forward:e.backward;function y7(e,t,n,r){let[i,a]=v7(e),o=Math.sign(r-n),s=new Map(e.waypoints.map(e=>[e.x,e.y])),c=[];for(let e=n+o;e!==r;e+=o){let{left:o,right:l,passages:u}=t[e],d=s.get(o)??i+(a-i)*(e-n)/(r-n),f={left:o,right:l,y:d};b7(u,d).crossings.push(f),c.push(f)}return c}function b7(e,t){let[n,r]=[0,e.length-1];for(;n<r;){let i=n+r>>1;e[i].bottom<t?n=i+1:r=i}let[i,a]=[e[n-1],e[n]];return i&&t-i.bottom<a.top-t?i:a}var x7=12;function S7({top:e,bottom:t,crossings:n}){if(n.length===0)return;n.sort((e,t)=>e.y-t.y);let r=e>-1/0?e:Math.min(n[0].y,t-x7),i=t<1/0?t:Math.max(n.at(-1).y,e+x7),a=Math.min(l7,(i-r)/n.length);n.reduce((e,t)=>(t.y=Math.max(t.y,e))+a,r),n.reduceRight((e,t)=>(t.y=Math.min(t.y,e))-a,i)}function C7(e,t){let n=e.to.x>e.from.x,[r,i]=v7(e),{base:a,arrow:o}=t9({x:n?e.to.x-e.inset:e.to.x+e.to.width,y:i},{x:n?1:-1,y:0}),s={x:e.from.x+(n?e.from.width:0),y:r},c=`M${s.x} ${s.y}`;for(let{left:e,right:r,y:i}of t){let[t,a]=n?[e,r]:[r,e];c+=`${w7(s,{x:t,y:i})}L${a} ${i}`,s={x:a,y:i}}return{path:c+w7(s,a),arrow:o}}function w7(e,t){let n=(e.x+t.x)/2;return e.y===t.y?`L${t.x} ${t.y}`:`C${n} ${e.y} ${n} ${t.y} ${t.x} ${t.y}`}function T7(e,{right:t,boxes:n},r){let i=({from:e,to:t})=>n[n.indexOf(e)+1]===t&&t.y-e.y-e.height>=h7,a=e9(e.filter(e=>!i(e))),o=Math.min(l7,(r-p7)/Math.max(1,...a.values()));return e.map(e=>{if(i(e)){let t=e.from.x+e.from.width/2,{base:n,arrow:r}=t9({x:t,y:e.to.y},{x:0,y:1});return{path:`M${t} ${e.from.y+e.from.height}L${t} ${n.y}`,arrow:r}}let[n,r]=E7(e),s=t+p7+o*a.get(e),{base:c,arrow:l}=t9({x:t,y:r},{x:-1,y:0}),[u,d]=[s-f7,Math.sign(r-n)*f7];return{path:`M${t} ${n}L${u} ${n}Q${s} ${n} ${s} ${n+d}L${s} ${r-d}Q${s} ${r} ${u} ${r}L${c.x} ${r}`,arrow:l}})}var E7=e=>[e.forward[0],e.backward[1]];function e9(e){let t=e.map(e=>({c:e,top:Math.min(...E7(e)),bottom:Math.max(...E7(e))})),n=[];for(let e of t.sort((e,t)=>e.bottom-e.top-(t.bottom-t.top))){let t=n.find(t=>t.every(t=>t.bottom<e.top||t.top>e.bottom));t?t.push(e):n.push([e])}return new Map(n.flatMap((e,t)=>e.map(({c:e})=>[e,t])))}function t9(e,{x:t,y:n}){let r={x:e.x-t*u7,y:e.y-n*u7},i=e=>`L${r.x+e*n*d7} ${r.y+e*t*d7}`;return{base:r,arrow:`M${e.x} ${e.y}${i(1)}${i(-1)}Z`}}var n9=.92,r9=({label:e})=>12+16*(e.lines.length+Math.max(1,e.qualifier.length)),i9=e=>e.rows.length>(e.mostRows??1/0)+1,a9=e=>i9(e)?e.mostRows:e.rows.length;function o9(e){let t=a9(e)+Number(i9(e))+Number(e.moreRows>0)+Number(e.copies.length>0);return r9(e)+(t>0?t*20+5:0)}function s9(e,t){let n=t?e.rows.findIndex(e=>e.id===t):-1;return n<0?22:r9(e)+2+(n+.5)*20}function c9(e){let t=new Map(e.cards.map(e=>[e.id,{card:e,node:e.id,top:0}]));for(let n of e.stacks){let e=0;for(let r of n){let{card:i}=t.get(r);t.set(r,{card:i,node:n[0],top:e}),e+=o9(i)+26}}return t}function l9(e,t,n){let r=c9(e),i=new Map;for(let{card:t,node:a,top:o}of r.values()){let r=i.get(a)??{id:a,width:0,height:0,lane:e.lanes?t.region:``};i.set(a,{...r,width:Math.max(r.width,t.width),height:Math.max(r.height,o+o9(t)),...n?.[a]&&{y:n[a].y}})}let a=e.lines.map(e=>{let[t,n]=[r.get(e.from),r.get(e.to)],[i,a]=[t.top+s9(t.card,e.fromRow),n.top+s9(n.card,e.toRow)];return{from:t.node,to:n.node,fromY:i,toY:a,weight:e.weight}}),o=e.cards.some(e=>e.producers.length+e.before+e.after>0);return{nodes:[...i.values()],edges:a,options:{leastGap:o?48:32,...t&&{room:t}}}}var u9=10,d9=13;function f9(e,t){let n=c9(e),r=new Map;for(let[e,{card:i,node:a,top:o}]of n){let{x:n,y:s,width:c}=t.nodes[a];r.set(e,{x:n,y:Math.round(s+o),width:c,height:o9(i)})}let i=e.lines.map((e,i)=>{let[a,o]=[n.get(e.from).card,n.get(e.to).card],[s,c]=[r.get(e.from),r.get(e.to)],[l,u]=[s.y+s9(a,e.fromRow),c.y+s9(o,e.toRow)];return{from:s,to:c,forward:[l,u],backward:[l+(e.fromRow?0:d9),u+(e.toRow?0:d9)],inset:o.producers.length>0&&!e.toRow?u9:0,waypoints:t.waypoints[i]}}),a=g7([...r.values()],i);return{boxes:r,routes:e.lines.map((e,t)=>({line:e,...a[t]}))}}function p9(e){return e.unseen?[3,6]:e.declared?[10,4,1,4]:e.coarse||e.status===`gone`?[6,5]:e.provisional?[1,4]:[]}var m9=e=>e.faded?.3:e.unseen?.5:1,h9={left:28,right:20,top:16,bottom:40},g9=({width:e,height:t})=>({width:e-h9.left-h9.right,height:t-h9.top-h9.bottom}),_9=e=>e.compare?null:e.at||null,v9=e=>`${e.node.name}: ${e.evidence}`,y9=3e4,b9=e=>e.kind===`GROUP`?e.rows.map(e=>e.id):[e.id];function x9(e,t){let n=e.cards.flatMap(b9).sort(),r=ci(Tn,{of:n,at:_9(t)},{enabled:n.length>0,keep:!0,refresh:y9}),i=r.data?.health.unhealthy,a=function(e){let t=ci(En,e?{at:e}:{},{refresh:y9}).data?.deadlines.deadlines;return d.useMemo(()=>t?.filter(e=>e.state===`MISSED`||e.state===`AT_RISK`)??[],[t])}(_9(t));return[d.useMemo(()=>{let t=new Map(i?.map(e=>[e.id,e.problems.map(v9)]));for(let{node:e,reason:n}of a)t.set(e.id,[...t.get(e.id)??[],`${e.name} ${n}`]);let n=e.cards.map(e=>{let n=b9(e).flatMap(e=>t.get(e)??[]);return n.length>0?{...e,problems:n}:e});return n.some(e=>e.problems)?{...e,cards:n}:e},[e,i,a]),r]}function S9({problems:e=[]}){if(e.length===0)return null;let t=e.join(`
`);return g.jsx(`span`,{className:`problem-mark`,role:`img`,title:t,"aria-label":t,children:g.jsx(lo,{size:15,"aria-hidden":`true`})})}function C9({notices:e=[]}){if(e.length===0)return null;let t=e.map(e=>e.text).join(`
`);return g.jsx(`span`,{className:`notice-mark`,role:`img`,title:t,"aria-label":t,children:g.jsx(ao,{size:14,"aria-hidden":`true`})})}var w9=21,T9=248,E9=10,eS=4,tS=45,nS=(e,t,n,r)=>i=>t(i,n,r)<=e;function rS(e,t){if(t(e))return[e];let n=e.split(/(?<=[_./ :-])(?![_./ :-])/).flatMap(e=>t(e)?[e]:[...e]),r=[``];for(let e of n)t(r.at(-1)+e)?r[r.length-1]+=e:r.push(e);return r}function iS(e,t){if(t(e))return e;let n=[...e],r=e=>[...n.slice(0,Math.ceil(e/2)),`…`,...n.slice(n.length-Math.floor(e/2))].join(``),[i,a]=[1,n.length];for(;a-i>1;){let e=i+a>>1;t(r(e))?i=e:a=e}return r(i)}function aS(e){let t=e.map(e=>e.split(/(?<=[_./ :-])/)),n=Math.min(...t.map(e=>e.length)),r=e=>t.every(n=>n.at(e)===t[0].at(e)),[i,a]=[0,0];for(;i<n-1&&r(i);)i++;for(;i+a<n-1&&r(-a-1);)a++;return t.map(e=>(i>0?`…`:``)+e.slice(i,e.length-a).join(``)+(a>0?`…`:``))}function oS(e,t){let n=new Map;for(let r of e){let e=n.get(t(r));e?e.push(r):n.set(t(r),[r])}return[...n.values()].filter(e=>e.length>1)}var sS=e=>[e.prefix+e.lines.join(``),...e.qualifiers].join(`
`),cS=e=>e.split(/(?<=[./])/).at(-1)??``,lS=e=>e.replace(/[./]$/,``),uS=[e=>e.prefix?``:lS(cS(e.card.path)),e=>e.card.region,e=>e.card.system,e=>lS(e.card.path.slice(0,-cS(e.card.path).length)),e=>e.card.server,e=>e.card.detail];function dS(e){for(let t of uS)for(let n of oS(e,sS)){let e=n.map(t);new Set(e).size>1&&n.forEach((t,n)=>e[n]&&t.qualifiers.push(e[n]))}for(let t of oS(e,sS))t.sort((e,t)=>e.card.id.localeCompare(t.card.id)).forEach((e,t)=>e.qualifiers.push(`#${t+1}`))}function fS(e,t,n){let r=(e.tags.length>0?16:0)+(e.pinned?20:0)+(e.global?20:0),i=t-tS-r-(e.notices?.length?22:0),a=cS(e.path),o=n(a,12)+n(e.name,13,650)<=i&&a.length<=E9?a:``,s=!o&&a.endsWith(`.`)&&e.kind!==`GROUP`?[lS(a)]:[];return{card:e,room:i,prefix:o,lines:rS(e.name,nS(i,n,13,650)),qualifiers:s}}function pS(e,t){let n=(e,n)=>{let r=nS(e.room,t,13,650);e.lines=rS(iS(n,e=>rS(e,r).length<=eS),r)},r=e.filter(e=>e.lines.length>eS);for(let e of r)n(e,e.card.name);for(let e of oS(r,sS)){let t=e.map(e=>e.card.name);new Set(t).size>1&&aS(t).forEach((t,r)=>n(e[r],t))}}function mS({card:e,room:t,prefix:n,lines:r},i,a,o){let s=o(n,12)+Math.max(...r.map(e=>o(e,13,650))),c=[i.at(-1),e.summary].filter(Boolean).join(` · `),l=e=>38+o(e.name,12,e.lit?600:400)+o(e.shortType,12),u=[s+a-t,...[...i,c].map(e=>tS+o(e,12,550)),...e.rows.map(l),e.rows.length>0?150:0],d=Math.min(T9,Math.max(a,...e.rows.filter(e=>e.lit).map(l)));return Math.ceil(Math.min(d,Math.max(...u)))}function hS(e,t,n=T9){let r=e.map(e=>fS(e,n,t));pS(r,t),dS(r);let i=r.map(e=>{let r=nS(n-tS,t,12,550),i=e.qualifiers.length>0?rS(e.qualifiers.join(` · `),r):[],a=mS(e,i,n,t),o=iS(e.card.name,nS(a-18,t,w9,650));return{...e.card,width:a,label:{prefix:e.prefix,lines:e.lines,qualifier:i,distant:o}}});for(let e of oS(i,e=>e.label.distant))aS(e.map(e=>e.name)).forEach((n,r)=>{e[r].label.distant=iS(n,nS(e[r].width-18,t,w9,650))});for(let e of oS(i,e=>e.label.distant).flat())e.label.distant=``;return i}var gS=document.createElement(`canvas`).getContext(`2d`),_S=nn,vS=new Map;function yS(e,t,n=400){if(e===``)return 0;let r=`${t} ${n} ${e}`,i=vS.get(r);return i===void 0&&(gS.font=`${n} ${t}px ${_S}`,i=gS.measureText(e).width,vS.size>5e4&&vS.clear(),vS.set(r,i)),i}var bS=(e,t,n,r=400)=>iS(e,e=>yS(e,n,r)<=t),xS={certain:`sensitive`,possible:`possiblySensitive`,loads:`loadsSensitive`};function SS({sensitivity:e}){return e?g.jsx(`i`,{className:`sensitive ${e}`,title:z(xS[e])}):null}var CS=()=>g.jsx(to,{className:`lock`,size:11,"aria-hidden":`true`}),wS=({activity:e})=>e===`ACTIVE`,TS=({probe:e})=>e===`NOT_SEEN`||e===`UNDECIDED`;function ES(e,t){let{edges:n,starts:r,storeOf:i}=e,a=new Set(r);for(let[e,o]of[[`from`,`to`],[`to`,`from`]]){let s=new Map;for(let r of n.filter(t)){let t=s.get(i(r[e]));t?t.push(r):s.set(i(r[e]),[r])}let c=new Set(r);for(let t of c){let n=i(t);for(let r of s.get(n)??[])(t===n||r[e]===t||r[e]===n)&&(c.add(r[o]),a.add(r[e]).add(r[o]))}}return a}function eC(e){let t=new Map,n=e.edges.filter(e=>!wS(e));if(n.length===0)return t;let r=t=>new Set([...t].map(e.storeOf)),[i,a]=[r(ES(e,()=>!0)),r(ES(e,wS))],o=new Map([...i].map(e=>[e,new Set]));for(let t of e.edges.filter(wS))o.get(e.storeOf(t.from))?.add(e.storeOf(t.to)),o.get(e.storeOf(t.to))?.add(e.storeOf(t.from));let s=(e,{activity:n,lastRunAt:r})=>{i.has(e)&&!a.has(e)&&!t.has(e)&&t.set(e,{activity:n,lastRunAt:r})};for(let t of n.toSorted((e,t)=>(t.lastRunAt??``).localeCompare(e.lastRunAt??``)))for(let n of[t.from,t.to])s(e.storeOf(n),t);for(let[e,n]of t)for(let t of o.get(e))s(t,n);return t}function tC(e,t){let n=new Set(e.edges.flatMap(e=>[e.from,e.to]).filter(t));if(n.size===0)return n;let r=ES(e,e=>!n.has(e.from)&&!n.has(e.to));return new Set([...n,...ES(e,()=>!0)].filter(e=>!r.has(e)))}var nC=[`certain`,`loads`,`possible`],rC=e=>TS(e)?nC.length:nC.indexOf(iC(e));function iC(e){return e.exposure===`LOADS`||TS(e)?`loads`:e.possible?`possible`:`certain`}var aC=/^(pii|sensitive|confidential|personal|secret|gdpr|phi|pci)/i,oC=/^(false|no|none|0)$/i;function sC(e,t){let n=e=>e!==null&&t.indexOf(e)>=Math.floor(t.length/2),[r]=e.filter(e=>!oC.test(e.value??``)&&(aC.test(e.name)||n(e.level))).sort((e,t)=>rC(e)-rC(t));return r?iC(r):``}var cC={TABLE:So,VIEW:Eo,MATERIALIZED_VIEW:Eo,TOPIC:go,STREAM:go,KEY_VALUE:rs,FILE:ba,API:ca,ENDPOINT:ca,PAGE:Ci,DASHBOARD:wa,CHART:ua,METRIC:bo,MODEL:bo,GROUP:Sa,DATABASE:va,WAREHOUSE:ts,COLUMN:ma,EVENT:rs,RESTRICTED:to};function lC({kind:e,size:t=15}){let n=cC[e]??vo;return g.jsx(n,{size:t,strokeWidth:1.75,"aria-hidden":`true`})}function uC({card:{label:e,summary:t,count:n,kind:r}}){let i=e.qualifier.join(``).split(` · `),a=t.split(` · `).filter(e=>!i.includes(e)).join(` · `);return g.jsxs(g.Fragment,{children:[g.jsxs(`span`,{className:`name`,children:[g.jsx(`small`,{children:e.prefix}),g.jsx(`span`,{className:`near`,children:e.lines.map((e,t)=>g.jsx(`span`,{children:e},t))})]}),g.jsxs(`span`,{className:`quiet`,title:r===`GROUP`?z(`dataStores`,n):void 0,children:[g.jsx(`span`,{className:`qualifier`,children:e.qualifier.join(`
`)}),i[0]&&a&&` · `,a]}),e.distant&&g.jsx(`span`,{className:`distant`,children:e.distant})]})}function dC({row:e,text:t,width:n,tabIndex:r,select:i}){let a=sC(e.tags,xs()),o=n-22-(a?13:0)-(e.restricted?18:0),s=e.lit?600:400,c=yS(e.name,12,s)+8+yS(e.shortType,12)<=o;return g.jsxs(`button`,{tabIndex:r,"data-row":e.id,className:e.lit?`lit`:e.status,onClick:i,title:`${e.name} ${e.type}`,children:[e.restricted&&g.jsx(CS,{}),g.jsx(`span`,{children:bS(yS(e.name,12,s)<=o?e.name:t,o,12,s)}),g.jsx(SS,{sensitivity:a}),c&&g.jsx(`small`,{children:e.shortType})]})}var fC=45,pC=20;function mC({card:e,width:t,tabIndex:n,actions:r}){let[i,a]=d.useState(``),[o,s]=d.useState(!1),c=d.useMemo(()=>function(e,t){let n=oS([...new Set(e)],e=>iS(e,t));return new Map(n.flatMap(e=>aS(e).map((t,n)=>[e[n],t])))}(e.rows.map(e=>e.name),e=>yS(e,12)<=t-fC),[e.rows,t]),l=(t,i)=>t.map(t=>g.jsx(`li`,{children:g.jsx(dC,{row:t,text:c.get(t.name)??t.name,width:i,tabIndex:n,select:()=>r.select(e,t.id)})},t.id));if(!i9(e))return l(e.rows,t);let u=e.rows.filter(e=>e.name.toLowerCase().includes(i.trim().toLowerCase())),f=z(e.kind===`GROUP`?`filterTables`:`filterColumns`);return g.jsxs(g.Fragment,{children:[g.jsxs(`li`,{className:`filter nopan`,children:[g.jsx(`input`,{type:`search`,ref:(e.kind,null),tabIndex:n,value:i,placeholder:f,"aria-label":f,onChange:e=>a(e.target.value)}),g.jsx(`small`,{children:i?z(`hopsOf`,u.length,e.rows.length):`↕ ${e.rows.length}`})]}),g.jsx(`li`,{children:g.jsx(`ul`,{className:`scrolling nowheel nopan`,tabIndex:0,"aria-label":e.name,style:{height:a9(e)*20},onScroll:()=>s(!0),children:l(o?u:u.slice(0,a9(e)+pC),t-10)})})]})}var hC=d.memo(function({card:e,width:t,tabIndex:n,actions:r}){let i=sC(e.tags,xs());return g.jsxs(`div`,{className:`card ${e.tone} ${e.status} ${e.restricted?`restricted`:``} ${e.faded?`faded`:``} ${e.possible?`possible`:``}`,"data-card":e.id,"data-kind":e.kind,title:e.fullName,children:[e.producers.length>0&&g.jsx(`button`,{tabIndex:n,className:`gear`,onClick:()=>r.showProcess(e.producers[0].id),"aria-label":`${z(`producers`)} ${e.producers.map(e=>e.name).join(`, `)}`,title:e.producers.map(e=>e.name).join(`
`),children:g.jsx(vo,{size:12,"aria-hidden":`true`})}),g.jsxs(`button`,{tabIndex:n,className:`head`,style:{height:r9(e)-2},onClick:()=>r.select(e),"aria-pressed":e.tone===`selected`,children:[g.jsx(lC,{kind:e.icon}),g.jsx(uC,{card:e}),g.jsxs(`span`,{className:`marks`,children:[g.jsx(SS,{sensitivity:i}),g.jsx(C9,{notices:e.notices}),e.pinned&&g.jsx(fo,{size:12,"aria-label":z(`pinned`)}),e.global&&g.jsx(oa,{size:12,"aria-label":z(`global`)})]})]}),g.jsx(S9,{...e.problems&&{problems:e.problems}}),e.before>0&&g.jsxs(`button`,{tabIndex:n,className:`grow before`,onClick:()=>r.grow(e,`<`),"aria-label":`${z(`up`)}: ${z(`more`,e.before)}`,children:[`+`,e.before]}),e.after>0&&g.jsxs(`button`,{tabIndex:n,className:`grow after`,onClick:()=>r.grow(e,`>`),"aria-label":`${z(`down`)}: ${z(`more`,e.after)}`,children:[`+`,e.after]}),e.rows.length+e.copies.length>0&&g.jsxs(`ul`,{children:[g.jsx(mC,{card:e,width:t,tabIndex:n,actions:r}),e.moreRows>0&&g.jsx(`li`,{children:g.jsx(`button`,{tabIndex:n,className:`more`,onClick:()=>r.showRows(e),children:z(`moreColumns`,e.moreRows)})}),e.copies.length>0&&g.jsx(`li`,{children:g.jsxs(`button`,{tabIndex:n,className:`more copies`,"data-copies":e.copies.map(e=>e.id).join(` `),onClick:()=>r.unfold(e),title:[z(`unfold`),...e.copies.map(e=>e.name)].join(`
`),children:[g.jsx(ga,{size:12,"aria-hidden":`true`}),z(`copies`,e.copies.length)]})})]})]})}),gC=18,_C=7,vC=36,yC=[2.4,1.8,1.4,1,.7],bC=16,xC=200;function SC(e,t,{room:n,leastGap:r=40}={}){let i=performance.now()+xC,a=new Map(e.map((e,t)=>[e.id,t])),o=[];t.forEach((e,t)=>{let n=a.get(e.from),r=a.get(e.to);n!==void 0&&r!==void 0&&n!==r&&o.push({edge:t,from:n,to:r,reversed:!1})}),wC(e.length,o,t);let s=TC(e.length,o),c=[...new Set(e.map(e=>e.lane))].sort(),l=e.map((e,t)=>({node:t,layer:s[t],lane:c.indexOf(e.lane),width:e.width,height:e.height,gap:gC,y:e.y??0,order:0,left:[],right:[]})),u=Array.from({length:Math.max(0,...s)+1},()=>[]),d=t.map(()=>[]);for(let e of o){let n=t[e.edge],[r,i]=[l[e.from],e.reversed?n.toY:n.fromY],a=l[e.to];for(let t=r.layer+1;t<a.layer;t++){let n=t-l[e.from].layer<=a.layer-t?l[e.from]:a,o={node:-1,layer:t,lane:n.lane,width:0,height:0,gap:_C,y:(r.y+a.y)/2,order:0,left:[],right:[]};l.push(o),d[e.edge].push(o),CC(r,o,i,0),r=o,i=0}CC(r,a,i,e.reversed?n.fromY:n.toY)}for(let e of l)u[e.layer].push(e);EC(u,e.some(e=>e.y!==void 0),i);let f=[];for(let t of n?e.length>60?yC.slice(-1):yC:[1]){for(let e of l)e.gap=t*(e.node<0?_C:gC);if(f=nw(u,c,t,i),n&&(f.at(-1)?.bottom??0)<=n.height)break}let p={nodes:{},waypoints:[],lanes:f,width:0,height:f.at(-1)?.bottom??0},m=u.map(e=>Math.max(0,...e.map(e=>e.width))),h=u.slice(0,-1).map(e=>24+Math.min(70,3*e.reduce((e,t)=>e+t.right.length,0))),g=e=>e.reduce((e,t)=>e+t,0),_=n?n.width-g(m)-h.length*r:1/0,v=n&&_<-n.width/4?.5:Math.max(0,Math.min(1,_/Math.max(1,g(h)))),y=[0];h.forEach((e,t)=>y.push(y[t]+m[t]+r+Math.floor(e*v))),p.width=u.length>0?y.at(-1)+m.at(-1):0;for(let t of l)t.node>=0&&(p.nodes[e[t.node].id]={x:y[t.layer],y:t.y,width:m[t.layer]});return p.waypoints=d.map(e=>e.map(e=>({x:y[e.layer],y:e.y}))),p}function CC(e,t,n,r){e.right.push({slot:t,own:n,other:r}),t.left.push({slot:e,own:r,other:n})}function wC(e,t,n){let r=Array.from({length:e},()=>[]),i=Array.from({length:e},()=>[]),a=new Float64Array(e),o=new Float64Array(e);for(let e of t){let t=n[e.edge].weight??1;r[e.from].push({to:e.to,weight:t}),i[e.to].push({to:e.from,weight:t}),a[e.from]+=t,o[e.to]+=t}let s=new Int32Array(e).fill(-1),c=new Set(Array(e).keys()),l=0,u=e-1,d=(e,t)=>{s[e]=t,c.delete(e);for(let t of r[e])o[t.to]-=t.weight;for(let t of i[e])a[t.to]-=t.weight};for(;c.size>0;){let e=!1;for(let t of c){if(a[t]<1e-9)d(t,u--);else if(o[t]<1e-9)d(t,l++);else continue;e=!0}if(e)continue;let t=-1;for(let e of c)(t<0||a[e]-o[e]>a[t]-o[t])&&(t=e);d(t,l++)}for(let e of t)s[e.from]>s[e.to]&&(e.reversed=!0,[e.from,e.to]=[e.to,e.from])}function TC(e,t){let n=Array.from({length:e},()=>[]),r=Array.from({length:e},()=>[]);for(let e of t)n[e.to].push(e.from),r[e.from].push(e.to);let i=n.map(e=>e.length),a=[...Array(e).keys()].filter(e=>i[e]===0),o=Array(e).fill(0);for(let e=0;e<a.length;e++)for(let t of r[a[e]])o[t]=Math.max(o[t],o[a[e]]+1),--i[t]===0&&a.push(t);for(let e=0;e<8;e++)for(let t of e%2==0?a.toReversed():a){if(n[t].length+r[t].length===0)continue;let e=Math.max(0,...n[t].map(e=>o[e]+1)),i=r[t].length>0?Math.min(...r[t].map(e=>o[e]-1)):1/0,a=r[t].length>n[t].length?i:r[t].length<n[t].length?e:o[t];a!==1/0&&(o[t]=Math.min(i,Math.max(e,a)))}let s=Math.min(...o);return e>0?o.map(e=>e-s):o}function EC(e,t,n){let r=(e,t)=>{let n=new Map(e.map(e=>[e,t(e)]));e.sort((e,t)=>e.lane-t.lane||n.get(e)-n.get(t)||e.order-t.order),e.forEach((e,t)=>{e.order=t})},i=e=>e.slot.order+e.other/(e.slot.height+1),a=(e,t)=>{if(e.length===0)return t;let n=e.map(i).sort((e,t)=>e-t),r=n.length>>1;return n.length%2==1?n[r]:(n[r-1]+n[r])/2};e.forEach(e=>r(e,e=>t?e.y:0));let o=e.map(e=>[...e]),s=tw(e);for(let t=0;t<bC&&s>0&&performance.now()<n;t++){let n=t%2==0;for(let t of n?e:e.toReversed())r(t,e=>a(n?e.left:e.right,e.order));let i=tw(e);i<s&&(s=i,o=e.map(e=>[...e]))}for(e.forEach((e,t)=>e.splice(0,e.length,...o[t])),e.forEach(e=>e.forEach((e,t)=>{e.order=t}));ew(e)&&performance.now()<n;);}function ew(e){let t=!1,n=(e,t)=>{let n=0;for(let r of e)for(let e of t)(r.slot.order-e.slot.order||r.other-e.other)>0&&n++;return n};for(let r of e)for(let e=0;e+1<r.length;e++){let i=r[e],a=r[e+1];if(i.lane!==a.lane||i.left.length*a.left.length+i.right.length*a.right.length>2e3)continue;let o=n(i.left,a.left)+n(i.right,a.right);o===0||o<=n(a.left,i.left)+n(a.right,i.right)||(r[e]=a,r[e+1]=i,i.order=e+1,a.order=e,t=!0)}return t}function tw(e){let t=0;for(let n=0;n+1<e.length;n++){let r=1;for(;r<e[n+1].length;)r*=2;let i=new Int32Array(2*r);for(let a of e[n]){let e=a.right.map(e=>e.slot.order).sort((e,t)=>e-t);for(let n of e)for(let e=n+r;e>1;e>>=1)e%2==0&&(t+=i[e+1]);for(let t of e)for(let e=t+r;e>=1;e>>=1)i[e]++}}return t}function nw(e,t,n,r){let i=[],a=0;return t.forEach((t,o)=>{let s=e.map(e=>e.filter(e=>e.lane===o));for(let e of s){let t=0;for(let n of e)n.y=t,t+=n.height+n.gap}let c=Math.max(0,...s.map(e=>rw(e)));for(let e of s){let t=(c-rw(e))/2;for(let n of e)n.y+=t}for(let e=0;e<12&&performance.now()<r+100;e++){let t=e%2==0;for(let n of t?s:s.toReversed())iw(n,n=>{let r=(e<8?t?n.left:n.right:[...n.left,...n.right]).filter(e=>e.slot.lane===o);return r.length===0?{y:n.y,weight:.1}:{y:r.reduce((e,t)=>e+t.slot.y+t.other-t.own,0)/r.length,weight:n.node<0?4:1}})}let l=s.flat();if(l.length===0)return;let u=Math.min(...l.map(e=>e.y));for(let e of l)e.y+=a-u;let d=Math.max(...l.map(e=>e.y+e.height));i.push({name:t,top:a,bottom:d}),a=d+vC*n}),i}var rw=e=>e.length>0?e.at(-1).y+e.at(-1).height:0;function iw(e,t){let n=[],r=[],i=0;for(let a of e){r.push(i);let{y:e,weight:o}=t(a);for(n.push({sum:(e-i)*o,weight:o,count:1}),i+=a.height+a.gap;;){let e=n.at(-1),t=n.at(-2);if(!t||t.sum/t.weight<=e.sum/e.weight)break;n.pop(),t.sum+=e.sum,t.weight+=e.weight,t.count+=e.count}}let a=0;for(let t of n)for(let n=0;n<t.count;n++,a++)e[a].y=t.sum/t.weight+r[a]}var aw=`(function(){let e=[2.4,1.8,1.4,1,.7];function t(t,o,{room:s,leastGap:l=40}={}){let u=performance.now()+200,d=new Map(t.map((e,t)=>[e.id,t])),f=[];o.forEach((e,t)=>{let n=d.get(e.from),r=d.get(e.to);n!==void 0&&r!==void 0&&n!==r&&f.push({edge:t,from:n,to:r,reversed:!1})}),r(t.length,f,o);let p=i(t.length,f),m=[...new Set(t.map(e=>e.lane))].sort(),h=t.map((e,t)=>({node:t,layer:p[t],lane:m.indexOf(e.lane),width:e.width,height:e.height,gap:18,y:e.y??0,order:0,left:[],right:[]})),g=Array.from({length:Math.max(0,...p)+1},()=>[]),_=o.map(()=>[]);for(let e of f){let t=o[e.edge],[r,i]=[h[e.from],e.reversed?t.toY:t.fromY],a=h[e.to];for(let t=r.layer+1;t<a.layer;t++){let o=t-h[e.from].layer<=a.layer-t?h[e.from]:a,s={node:-1,layer:t,lane:o.lane,width:0,height:0,gap:7,y:(r.y+a.y)/2,order:0,left:[],right:[]};h.push(s),_[e.edge].push(s),n(r,s,i,0),r=s,i=0}n(r,a,i,e.reversed?t.fromY:t.toY)}for(let e of h)g[e.layer].push(e);a(g,t.some(e=>e.y!==void 0),u);let v=[];for(let n of s?t.length>60?e.slice(-1):e:[1]){for(let e of h)e.gap=n*(e.node<0?7:18);if(v=c(g,m,n,u),s&&(v.at(-1)?.bottom??0)<=s.height)break}let y={nodes:{},waypoints:[],lanes:v,width:0,height:v.at(-1)?.bottom??0},b=g.map(e=>Math.max(0,...e.map(e=>e.width))),x=g.slice(0,-1).map(e=>24+Math.min(70,3*e.reduce((e,t)=>e+t.right.length,0))),S=e=>e.reduce((e,t)=>e+t,0),C=s?s.width-S(b)-x.length*l:1/0,w=s&&C<-s.width/4?.5:Math.max(0,Math.min(1,C/Math.max(1,S(x)))),T=[0];x.forEach((e,t)=>T.push(T[t]+b[t]+l+Math.floor(e*w))),y.width=g.length>0?T.at(-1)+b.at(-1):0;for(let e of h)e.node>=0&&(y.nodes[t[e.node].id]={x:T[e.layer],y:e.y,width:b[e.layer]});return y.waypoints=_.map(e=>e.map(e=>({x:T[e.layer],y:e.y}))),y}function n(e,t,n,r){e.right.push({slot:t,own:n,other:r}),t.left.push({slot:e,own:r,other:n})}function r(e,t,n){let r=Array.from({length:e},()=>[]),i=Array.from({length:e},()=>[]),a=new Float64Array(e),o=new Float64Array(e);for(let e of t){let t=n[e.edge].weight??1;r[e.from].push({to:e.to,weight:t}),i[e.to].push({to:e.from,weight:t}),a[e.from]+=t,o[e.to]+=t}let s=new Int32Array(e).fill(-1),c=new Set(Array(e).keys()),l=0,u=e-1,d=(e,t)=>{s[e]=t,c.delete(e);for(let t of r[e])o[t.to]-=t.weight;for(let t of i[e])a[t.to]-=t.weight};for(;c.size>0;){let e=!1;for(let t of c){if(a[t]<1e-9)d(t,u--);else if(o[t]<1e-9)d(t,l++);else continue;e=!0}if(e)continue;let t=-1;for(let e of c)(t<0||a[e]-o[e]>a[t]-o[t])&&(t=e);d(t,l++)}for(let e of t)s[e.from]>s[e.to]&&(e.reversed=!0,[e.from,e.to]=[e.to,e.from])}function i(e,t){let n=Array.from({length:e},()=>[]),r=Array.from({length:e},()=>[]);for(let e of t)n[e.to].push(e.from),r[e.from].push(e.to);let i=n.map(e=>e.length),a=[...Array(e).keys()].filter(e=>i[e]===0),o=Array(e).fill(0);for(let e=0;e<a.length;e++)for(let t of r[a[e]])o[t]=Math.max(o[t],o[a[e]]+1),--i[t]===0&&a.push(t);for(let e=0;e<8;e++)for(let t of e%2==0?a.toReversed():a){if(n[t].length+r[t].length===0)continue;let e=Math.max(0,...n[t].map(e=>o[e]+1)),i=r[t].length>0?Math.min(...r[t].map(e=>o[e]-1)):1/0,a=r[t].length>n[t].length?i:r[t].length<n[t].length?e:o[t];a!==1/0&&(o[t]=Math.min(i,Math.max(e,a)))}let s=Math.min(...o);return e>0?o.map(e=>e-s):o}function a(e,t,n){let r=(e,t)=>{let n=new Map(e.map(e=>[e,t(e)]));e.sort((e,t)=>e.lane-t.lane||n.get(e)-n.get(t)||e.order-t.order),e.forEach((e,t)=>{e.order=t})},i=e=>e.slot.order+e.other/(e.slot.height+1),a=(e,t)=>{if(e.length===0)return t;let n=e.map(i).sort((e,t)=>e-t),r=n.length>>1;return n.length%2==1?n[r]:(n[r-1]+n[r])/2};e.forEach(e=>r(e,e=>t?e.y:0));let c=e.map(e=>[...e]),l=s(e);for(let t=0;t<16&&l>0&&performance.now()<n;t++){let n=t%2==0;for(let t of n?e:e.toReversed())r(t,e=>a(n?e.left:e.right,e.order));let i=s(e);i<l&&(l=i,c=e.map(e=>[...e]))}for(e.forEach((e,t)=>e.splice(0,e.length,...c[t])),e.forEach(e=>e.forEach((e,t)=>{e.order=t}));o(e)&&performance.now()<n;);}function o(e){let t=!1,n=(e,t)=>{let n=0;for(let r of e)for(let e of t)(r.slot.order-e.slot.order||r.other-e.other)>0&&n++;return n};for(let r of e)for(let e=0;e+1<r.length;e++){let i=r[e],a=r[e+1];if(i.lane!==a.lane||i.left.length*a.left.length+i.right.length*a.right.length>2e3)continue;let o=n(i.left,a.left)+n(i.right,a.right);o===0||o<=n(a.left,i.left)+n(a.right,i.right)||(r[e]=a,r[e+1]=i,i.order=e+1,a.order=e,t=!0)}return t}function s(e){let t=0;for(let n=0;n+1<e.length;n++){let r=1;for(;r<e[n+1].length;)r*=2;let i=new Int32Array(2*r);for(let a of e[n]){let e=a.right.map(e=>e.slot.order).sort((e,t)=>e-t);for(let n of e)for(let e=n+r;e>1;e>>=1)e%2==0&&(t+=i[e+1]);for(let t of e)for(let e=t+r;e>=1;e>>=1)i[e]++}}return t}function c(e,t,n,r){let i=[],a=0;return t.forEach((t,o)=>{let s=e.map(e=>e.filter(e=>e.lane===o));for(let e of s){let t=0;for(let n of e)n.y=t,t+=n.height+n.gap}let c=Math.max(0,...s.map(e=>l(e)));for(let e of s){let t=(c-l(e))/2;for(let n of e)n.y+=t}for(let e=0;e<12&&performance.now()<r+100;e++){let t=e%2==0;for(let n of t?s:s.toReversed())u(n,n=>{let r=(e<8?t?n.left:n.right:[...n.left,...n.right]).filter(e=>e.slot.lane===o);return r.length===0?{y:n.y,weight:.1}:{y:r.reduce((e,t)=>e+t.slot.y+t.other-t.own,0)/r.length,weight:n.node<0?4:1}})}let d=s.flat();if(d.length===0)return;let f=Math.min(...d.map(e=>e.y));for(let e of d)e.y+=a-f;let p=Math.max(...d.map(e=>e.y+e.height));i.push({name:t,top:a,bottom:p}),a=p+36*n}),i}let l=e=>e.length>0?e.at(-1).y+e.at(-1).height:0;function u(e,t){let n=[],r=[],i=0;for(let a of e){r.push(i);let{y:e,weight:o}=t(a);for(n.push({sum:(e-i)*o,weight:o,count:1}),i+=a.height+a.gap;;){let e=n.at(-1),t=n.at(-2);if(!t||t.sum/t.weight<=e.sum/e.weight)break;n.pop(),t.sum+=e.sum,t.weight+=e.weight,t.count+=e.count}}let a=0;for(let t of n)for(let n=0;n<t.count;n++,a++)e[a].y=t.sum/t.weight+r[a]}onmessage=e=>{let{number:n,nodes:r,edges:i,options:a}=e.data;postMessage({number:n,layout:t(r,i,a)})}})();`,ow=typeof self<`u`&&self.Blob&&new Blob([`(self.URL || self.webkitURL).revokeObjectURL(self.location.href);`,aw],{type:`text/javascript;charset=utf-8`});function sw(e){let t;try{if(!(t=ow&&(self.URL||self.webkitURL).createObjectURL(ow)))throw``;let n=new Worker(t,{name:e?.name});return n.addEventListener(`error`,()=>{(self.URL||self.webkitURL).revokeObjectURL(t)}),n}catch{return new Worker(`data:text/javascript;charset=utf-8,`+encodeURIComponent(aw),{name:e?.name})}}function cw(){let e,t,n={onmessage:null,terminate:()=>e?.terminate(),postMessage:r=>{if(t=r,e)return e.postMessage(r);let i={number:r.number,layout:SC(r.nodes,r.edges,r.options)};n.onmessage?.(new MessageEvent(`message`,{data:i}))}};try{e=new sw,e.onmessage=e=>n.onmessage?.(e),e.onerror=()=>{n.terminate(),e=void 0,t&&n.postMessage(t)}}catch{}return n}var lw=()=>cw(),uw=[{side:`left`,Icon:ea,dx:1,dy:0},{side:`right`,Icon:na,dx:-1,dy:0},{side:`top`,Icon:ia,dx:0,dy:1},{side:`bottom`,Icon:Ti,dx:0,dy:-1}],dw=.7;function fw({boxes:e}){let t=p6(),[n,r,i]=Q(e=>e.transform),[a,o]=[Q(e=>e.width),Q(e=>e.height)],s=[...e.values()].map(e=>({left:-(n+e.x*i),right:n+(e.x+e.width)*i-a,top:-(r+e.y*i),bottom:r+(e.y+e.height)*i-o}));return uw.map(({side:e,Icon:c,dx:l,dy:u})=>{let d=s.map(t=>t[e]).filter(e=>e>1);if(d.length===0)return null;let f=Math.min(Math.max(...d)+h9[e],dw*(l?a:o));return g.jsxs(`button`,{className:`outside ${e}`,onClick:()=>void t.setViewport({x:n+l*f,y:r+u*f,zoom:i}),title:z(`outside`),children:[g.jsx(c,{size:13,"aria-hidden":`true`}),` `,z(`more`,d.length)]},e)})}var pw={ArrowLeft:[-1,0],ArrowRight:[1,0],ArrowUp:[0,-1],ArrowDown:[0,1]};function mw(e,t,n){let[r,i]=pw[n]??[0,0],a=e.get(t);if(a)return[...e].map(([e,t])=>({id:e,x:t.x-a.x,y:t.y-a.y})).filter(({x:e,y:t})=>e*r>0||e===0&&t*i>0).sort((e,t)=>Math.abs(e.x)-Math.abs(t.x)||Math.abs(e.y)-Math.abs(t.y))[0]?.id}var[hw,gw,_w]=[36,120,16];function vw(e,t,n,r){let i=Math.max(...e.map(e=>e.width)),a=Math.ceil(e.length/Math.max(1,Math.floor((r.width+hw)/(i+hw)))),o=Math.ceil(e.length/a),s=Math.min(gw,Math.floor((r.width-o*i)/Math.max(1,o-1))),c=Math.max(...e.map(e=>e.height)),l=Math.max(_w,Math.min(3*_w,Math.floor(r.height/a)-c)),u=e=>n.nodes[e.id],d={},[f,p]=[0,0];for(let[t,n]of e.toSorted((e,t)=>u(e).x-u(t).x||u(e).y-u(t).y).entries())t%a===0&&(f=0),d[n.id]={x:Math.floor(t/a)*(i+s),y:f,width:i},p=Math.max(p,f+n.height),f+=n.height+l;return{nodes:d,waypoints:t.map(()=>[]),lanes:[],width:o*(i+s)-s,height:p}}function yw(e,t,{width:n,height:r}){let[i,a]=d.useState(),o=d.useRef(null),s=d.useRef(0),c=d.useRef(void 0);return d.useEffect(()=>{let e=lw();return o.current=e,()=>e.terminate()},[]),d.useEffect(()=>{if(n===0)return;let i=o.current,l=`${t} ${n}`,u=c.current?.key===l?c.current.layout.nodes:void 0,d={number:++s.current,...l9(e,g9({width:n,height:r}),u)};i.onmessage=t=>{if(t.data.number!==s.current)return;let i=t.data.layout,o=g9({width:n,height:r}),u={width:o.width/n9,height:o.height/n9},f=e.isMap&&(i.width>u.width||i.height>u.height)?vw(d.nodes,d.edges,i,u):i,{boxes:p,routes:m}=f9(e,f);c.current={key:l,picture:e,layout:f,boxes:p,cards:new Map(e.cards.map(e=>[e.id,e])),routes:m.map(e=>({...e,shape:new Path2D(e.path)}))},a(c.current)},i.postMessage(d)},[e,t,n,r]),i}var bw=30;function xw(e,t){let[n,r]=d.useState(new Set),i=d.useMemo(()=>{let r=e.find(e=>e.id===t)?.position.y??0,i=e.filter(e=>!n.has(e.id)).sort((e,t)=>Math.abs(e.position.y-r)-Math.abs(t.position.y-r)),a=new Set(i.slice(bw));return e.filter(e=>!a.has(e))},[e,n,t]);return d.useEffect(()=>{if(i.every(e=>n.has(e.id)))return;let e=requestAnimationFrame(()=>r(new Set(i.map(e=>e.id))));return()=>cancelAnimationFrame(e)},[i,n]),i}var Sw=1.15,Cw=e=>e.closest(`.card`)?.dataset.card??``,ww=document.createElement(`canvas`).getContext(`2d`),Tw={card:d.memo(({data:e,width:t})=>g.jsx(hC,{...e,width:t}))},Ew={panOnScroll:!1,zoomOnScroll:!1,preventScrolling:!1,panActivationKeyCode:null,zoomActivationKeyCode:null,deleteKeyCode:null,selectionKeyCode:null,multiSelectionKeyCode:null};function eT(e){return g.jsx(t5,{children:g.jsx(tT,{...e})})}function tT({picture:e,actions:t,anchor:n,lean:r=0,fitKey:i,label:a}){let o=p6(),s=d.useRef(``),c=d.useRef(void 0),l=Q(e=>e.width),u=Q(e=>e.height),f=Q(e=>e.transform[2]<.6),p=yw(e,i,{width:l,height:u}),[m,h]=d.useState(``),[_,v]=d.useState(``),y=[m,n].find(e=>p?.cards.has(e))??p?.picture.cards[0]?.id,b=e.isMap&&p?.cards.has(_)?_:``,x=d.useMemo(()=>{let e=new Map(p?.picture.lines.flatMap(e=>e.to===b?[[e.from,`up`]]:e.from===b?[[e.to,`down`]]:[])).set(b,`selected`);return(p?.picture.cards??[]).map(n=>{let{x:r,y:i,width:a,height:o}=p.boxes.get(n.id),s={card:b?{...n,tone:e.get(n.id)??`dim`}:n,tabIndex:n.id===y?0:-1,actions:t};return{id:n.id,type:`card`,position:{x:r,y:i},data:s,width:a,height:o,draggable:!1,selectable:!1,focusable:!1}})},[p,t,y,b]),S=xw(x,n);d.useEffect(()=>{if(!p||p.picture.cards.length===0||l===0)return;let e=p.boxes.get(n);if(s.current!==p.key)s.current=p.key,C(!1);else if(e&&c.current?.anchor===n){let t=o.getViewport(),n=c.current.at;o.setViewport({...t,x:t.x+(n.x-e.x)*t.zoom,y:t.y+(n.y-e.y)*t.zoom})}c.current=e&&{anchor:n,at:e}},[p,l>0]);function C(t){if(!p)return;let{layout:i}=p,a=g9({width:l,height:u}),s=p.boxes.get(n)??{x:0,y:0,width:0},c=Math.min(Sw,a.width/i.width,a.height/i.height),d=Math.max(t?.05:n9,c),f=(e,t,n)=>Math.round(t*d<=e?(e-t*d)/2:Math.min(0,Math.max(e-t*d,e/2-n*d))),m=r*Math.max(0,a.width/d-s.width)/2,h=h9.left+f(a.width,i.width,s.x+s.width/2+m),g=h9.top+f(a.height,i.height,e.isMap&&p.cards.get(n)?.kind===`GROUP`?0:s.y+40);o.setViewport({zoom:d,x:h,y:g},{duration:t?150:0})}function w(e){let{x:t,y:n}=o.screenToFlowPosition({x:e.clientX,y:e.clientY});return ww.lineWidth=8/o.getZoom(),p?.routes.find(e=>ww.isPointInStroke(e.shape,t,n))?.line}return g.jsxs(`div`,{onKeyDown:function(e){let t=p&&!e.altKey&&!e.metaKey&&e.target instanceof HTMLButtonElement&&mw(p.boxes,Cw(e.target),e.key);if(!t)return;e.preventDefault();let n=p.boxes.get(t),{x:r,y:i,zoom:a}=o.getViewport(),s=(e,t,n,r)=>Math.max(h9.left-t*a,Math.min(e,r-h9.bottom-(t+n)*a));o.setViewport({x:s(r,n.x,n.width,l),y:s(i,n.y,n.height,u),zoom:a}),e.currentTarget.querySelector(`[data-card="${CSS.escape(t)}"] .head`)?.focus({preventScroll:!0})},onFocus:e=>{h(Cw(e.target)),v(Cw(e.target))},...e.isMap&&{onMouseOver:e=>v(Cw(e.target)),onMouseLeave:()=>v(``)},className:f?`canvas far`:`canvas`,role:`region`,"aria-label":a,"data-ready":p?.picture===e&&S.length===x.length,children:[g.jsxs(i5,{nodes:S,edges:[],nodeTypes:Tw,minZoom:.05,maxZoom:1.6,onlyRenderVisibleElements:x.length>500,nodesConnectable:!1,nodesDraggable:!1,elementsSelectable:!1,nodesFocusable:!1,edgesFocusable:!1,onPaneClick:function(e){let n=w(e);n&&t.selectLine(n,[p.cards.get(n.from),p.cards.get(n.to)])},onPaneMouseMove:e=>{e.buttons===0&&(e.currentTarget.style.cursor=w(e)?`pointer`:``)},panOnScroll:!0,zoomOnDoubleClick:!1,proOptions:{hideAttribution:!0},...Ew,children:[p&&g.jsx(nT,{drawn:p,lit:b}),g.jsx(d5,{gap:1e6})]}),!p&&g.jsx(`div`,{className:`waiting`,children:g.jsx(ps,{})}),p&&g.jsx(fw,{boxes:p.boxes}),g.jsxs(`div`,{className:`zoom`,children:[g.jsx(`button`,{onClick:()=>void o.zoomIn({duration:150}),"aria-label":z(`zoomIn`),title:z(`zoomIn`),children:g.jsx(mo,{size:16})}),g.jsx(`button`,{onClick:()=>void o.zoomOut({duration:150}),"aria-label":z(`zoomOut`),title:z(`zoomOut`),children:g.jsx(so,{size:16})}),g.jsx(`button`,{onClick:()=>C(!0),"aria-label":z(`fit`),title:z(`fit`),children:g.jsx(ro,{size:15})})]})]})}function nT({drawn:e,lit:t}){let[n,r,i]=Q(e=>e.transform),a=Q(e=>e.width),o=Q(e=>e.height),s=d.useRef(null),[c,l]=d.useState(0);return d.useEffect(()=>{let e=new MutationObserver(()=>l(e=>e+1));return e.observe(s.current.closest(`[data-theme]`),{attributes:!0,attributeFilter:[`data-theme`]}),()=>e.disconnect()},[]),d.useEffect(()=>{let c=s.current,l=devicePixelRatio;c.width=a*l,c.height=o*l;let u=c.getContext(`2d`),d=getComputedStyle(c),f=e=>d.getPropertyValue(`--${e}`);u.setTransform(l,0,0,l,0,0);let{lanes:p}=e.layout,m=p.length>1?(p[1].top-p[0].bottom)/2:0;p.forEach((e,t)=>{if(p.length<2)return;let n=t===0?0:r+(e.top-m)*i,s=t===p.length-1?o:r+(e.bottom+m)*i;u.fillStyle=f(t%2==0?`lane-a`:`lane-b`),u.fillRect(0,n,a,s-n),u.fillStyle=f(`quiet`),u.font=`600 12px ${d.fontFamily}`,u.fillText(e.name||z(`global`),8,Math.min(s-8,Math.max(18,n+18)))}),u.setTransform(l*i,0,0,l*i,l*n,l*r),u.lineCap=`round`;let h=Math.log(Math.max(...e.picture.lines.map(e=>e.weight))),g=Math.log(Math.min(...e.picture.lines.map(e=>e.weight))),_=e=>1.4+1.6*(Math.log(e.weight)-g)/Math.max(1,h-g),v=e.picture.lines.length>(e.picture.isMap?40:300),y={dim:0,plain:1,up:2,down:2,selected:3},b=e=>e.to===t?`up`:e.from===t?`down`:`dim`,x=t?e.routes.map(e=>({...e,line:{...e.line,tone:b(e.line)}})):e.routes;for(let{line:e,shape:t,arrow:n}of x.toSorted((e,t)=>y[e.line.tone]-y[t.line.tone]))u.fillStyle=u.strokeStyle=e.status===`added`?f(`added`):e.status===`gone`?f(`gone`):e.status===`changed`?f(`changed`):f(`line-${e.tone}`),u.lineWidth=(e.via.length>0?4.2:_(e))/Math.max(.7,Math.min(1,i*1.4)),u.globalAlpha=v&&e.tone===`plain`?.3:m9(e),u.setLineDash(p9(e)),u.stroke(t),e.via.length>0&&(u.strokeStyle=f(`ground`),u.lineWidth/=2.5,u.stroke(t)),u.fill(new Path2D(n))},[e,t,n,r,i,a,o,c]),g.jsx(`canvas`,{ref:s,className:`lines`,"aria-hidden":`true`})}var rT=[`GAP`,`CUT`,`DEPTH`];function iT(e){let t=os(e.filter(e=>!e.acceptance)),[n]=t;if(!n)return[];let r=n.doubts.length>1?z(`causeCount`,ss(n.doubts),n.summary):n.doubts[0].message;return[{kind:`cut`,text:t.length>1?z(`doubtCauses`,t.length):z(`doubt`,r),causes:t}]}function aT(e){let t=os(e.filter(e=>e.acceptance)),n=t.flatMap(e=>e.doubts);if(n.length===0)return[];let r=[...new Set(n.flatMap(e=>e.acceptance?.reason??[]))].join(` · `);return[{kind:`info`,text:z(`acceptedDoubts`,ss(n))+(r&&`: ${r}`),causes:t}]}function oT(...e){let t=new Map,n=[],r=()=>e.forEach(e=>{e.error&&e.refetch()});for(let{data:i,error:a}of e){a&&ei(a)?t.set(`forbidden`,{kind:`gap`,text:`${z(`forbidden`)} (${a.message})`}):a&&t.set(`error`,{kind:`gap`,text:z(i?`stale`:`failed`,a.message),action:r}),i?.warning&&t.set(`warning`,{kind:`gap`,text:i.warning});for(let e of Object.values(i??{})){let{complete:r,truncated:i,gaps:a=[],doubts:o=[]}=e??{};for(let e of a)t.set(`region ${e.region}`,{kind:`gap`,text:z(`gap`,e.region,e.reason),region:e.region});n.push(...o.filter(e=>!rT.includes(e.kind))),(i||r===!1&&a.length===0)&&t.set(`cut`,{kind:`cut`,text:z(`truncated`,un(i?.reason??`LIMIT`))})}}return[...t.values(),...iT(n),...aT(n)]}var sT=(e,t)=>[e.startsWith(t)&&e[t.length],t.startsWith(e)&&t[e.length]].some(e=>e===`.`||e===`[`);function cT({nodes:e,edges:t},n,r){let[i,a]=r===`upstream`?[`to`,`from`]:[`from`,`to`],o=new Map(e.map(({node:e})=>[e.id,e])),s=e=>o.get(e)?.dataStore?.id??e,c=e=>o.get(e)?.path?.toLowerCase()??``,l=e=>e.to===s(e.to)&&e.kinds.some(e=>!rr.includes(e)),u=V(t.filter(e=>!e.coarse),e=>s(e[i])),d={hops:new Map([[n,0]]),edges:new Set},f=[{id:n,hops:0,allRows:!1}];for(let{id:e,hops:t,allRows:n}of f)for(let o of u.get(s(e))??[]){let s=o[i]===e||sT(c(o[i]),c(e)),u=r===`upstream`?l(o):n;!d.edges.has(o)&&(s||u)&&(d.edges.add(o),d.hops.has(o[i])||d.hops.set(o[i],t),d.hops.has(o[a])||d.hops.set(o[a],t+1),f.push({id:o[a],hops:t+1,allRows:l(o)}))}return d}function lT(e,t){let[n,r]=[cT(e,t,`upstream`),cT(e,t,`downstream`)],i=e.nodes.map(e=>({...e,upstream:n.hops.get(e.node.id)??null,downstream:r.hops.get(e.node.id)??null})).filter(e=>e.upstream!==null||e.downstream!==null);return{...e,nodes:i,edges:e.edges.filter(e=>n.edges.has(e)||r.edges.has(e))}}function uT(e,t){let n=new Set(e.filter(t).flatMap(e=>[e.from,e.to]));for(let r of e.filter(e=>!t(e)))n.delete(r.from),n.delete(r.to);return n}function dT({unseen:e},t,n,r){return(e?!n:t===0)?[]:[{kind:`info`,text:e?z(`unseenShown`):z(`unseenFolded`,t),title:z(`unseenHint`),action:()=>r({unseen:!e})}]}function fT(e){let t=new Map(e.flatMap(e=>e.nodes.map(({node:e})=>[e.id,e]))),n=e=>{let n=t.get(e);return n&&`dataStore`in n?n.dataStore.id:e},r=new Map;for(let i of e){let e=new Set(i.edges.filter(e=>e.probe===`SEEN`).map(e=>ar(e.from,n(e.to))));for(let{from:n,to:a,probe:o,sources:s}of i.edges){let[i,c]=[t.get(n),t.get(a)];if(!o||!i||!c)continue;let l=ar(n,a);if(o!==`SEEN`&&e.has(l))continue;let u=`${vr(i)} → ${vr(c)}`;r.set(l,{key:l,label:u,probe:o,nodes:[n,a,...s.flatMap(e=>e.process?.id??[])]})}}return[...r.values()].sort((e,t)=>Number(TS(e))-Number(TS(t))||e.label.localeCompare(t.label))}var pT=e=>e.trail.length>0||e.path!==``||e.compare,mT=e=>!e.unseen&&!pT(e),hT=(e,t,n,r)=>pT(e)?[]:dT(e,t,n.some(TS),r);function gT(e,t,n,r){let i=(e,i)=>ur(e,t.starts,i,e=>!n.has(e)&&!r.has(e)).keys(),a=new Set(e.trail.length>0?e.trail:[...i(t.before,e.up),...i(t.after,e.down)]);for(let i of e.grown){let e=i.slice(0,-1);if(!(r.has(e)||n.has(e)&&!a.has(e)))for(let n of(i.endsWith(`<`)?t.before:t.after).get(e)??[])r.has(n)||a.add(n)}for(let t of e.pinned)a.add(t);for(let t of e.hidden)a.delete(t);return a}function _T(e,t){let n={edges:[...t.edges.values()],starts:t.starts,storeOf:e=>e},[r,i]=[eC(n),new Set],a=e.path?new Set(t.nodes.keys()):gT(e,t,i,i);if(pT(e))return{shown:a,out:i,faded:r,folded:0,foreign:0};let o=new Set([``,...[...t.starts].map(e=>mr(t.nodes.get(e)))]),s=e=>!o.has(mr(t.nodes.get(e))),c=e.production?tC(n,s):i,l=ES(n,t=>wS(t)||t.sources.some(t=>t.process?.id===e.of)),u=new Set(l.size>t.starts.size?[...r.keys()].filter(e=>!l.has(e)):[]),[d,f]=[gT(e,t,i,c),gT(e,t,u,c)],p=[...a].filter(s).length;return{shown:e.inactive?d:f,out:c,faded:r,folded:d.size-f.size,foreign:p}}function vT(e,t){let n=lT(t,e.selected);if(pT(e)||n.edges.length===0)return{lineage:t,possible:0};let r=({node:e})=>`dataStore`in e?e.dataStore.id:e.id,i=new Set(n.nodes.flatMap(e=>[e.node.id,r(e)])),a=new Set(t.nodes.filter(e=>!i.has(e.node.id)).map(r)).size;return{lineage:e.possible||a===0?t:n,possible:a}}function yT(e,t){let{lineage:n,possible:r}=vT(e,t),i=new Map(n.nodes.map(({node:e})=>[e.id,e.__typename===`Column`?e.dataStore:e])),a=e=>i.get(e)?.id??e,o={edges:n.edges,starts:[e.selected],storeOf:a},s=eC(o);if(pT(e))return{lineage:n,faded:s,folded:0,foreign:0};let c=[``,mr(i.get(e.selected))],l=e=>!c.includes(mr(i.get(e))),u=tC(o,t=>e.production&&l(t)),d=s.size>0&&ES(o,wS).size>1,f=e=>d&&!u.has(e)&&s.has(a(e)),p=t=>!u.has(t)&&(e.inactive||!f(t)),m=e=>new Set([...i.keys()].filter(e).map(a)).size,h=n.nodes.filter(e=>p(e.node.id)),g=n.edges.filter(e=>p(e.from)&&p(e.to));return{lineage:{...n,nodes:h,edges:g},faded:s,folded:m(f),foreign:m(l),possible:r}}function bT(e,{folded:t,foreign:n,possible:r},i){let{inactive:a,production:o}=e,s=[];if(r&&s.push({kind:`info`,text:z(e.possible?`possibleShown`:`possibleFolded`,r),action:()=>i({possible:!e.possible,columnUp:-1,columnDown:-1})}),t>0){let e=z(a?`inactiveShown`:`inactiveFolded`,t);s.push({kind:`info`,text:e,action:()=>i({inactive:!a})})}if(n>0){let e=z(o?`foreignHidden`:`foreignShown`,n);s.push({kind:`info`,text:e,action:()=>i({production:!o})})}return s}function xT(e,t,n){let r={unimportant:n.unimportant,skipUnseen:mT(n)};return ci(tr,{of:{id:e},asOf:t||null,dependencies:n.direct?rr:null,...r},{enabled:e!==``})}var ST=e=>e.startsWith(`group:`),CT=e=>Number(e.split(`:`)[1]),[wT,TT]=[14,34],ET=4,eE=60;function tE(e,t,n,r){let i=new Map,[a,o]=[ur(e.before,e.starts),ur(e.after,e.starts)],s=[...t].flatMap(t=>e.starts.has(t)?[]:e.nodes.get(t)??[]),c=e=>fr(e)[0].split(`/`).slice(0,3).join(`/`);for(let[e,l]of V(s,e=>a.has(e.id)?-a.get(e.id):o.get(e.id)??0)){let a=l.length>wT?2:t.size>eE?4:1/0,o=V(l.filter(e=>!r(e.id)),t=>[`group`,e,t.region??``,t.namespace,c(t.name)].map(encodeURIComponent).join(`:`)),s=Math.max(3,Math.floor(TT/o.size)-ET);for(let[e,t]of o){if(t.length<a||n.includes(e))continue;let r=c(t[0].name).replace(/[./]$/,``)||t[0].namespace;for(let n of t)i.set(n.id,{id:e,name:r,rows:s})}}return i}function nE(e,t){let n=n=>{let r=({nodes:e})=>new Set(e.filter(e=>e[n]!==null).map(({node:e})=>`dataStore`in e?e.dataStore.id:e.id)),i=r(e);return[...r(t)].filter(e=>!i.has(e)).length};return{up:n(`upstream`),down:n(`downstream`)}}var rE={direct:!1,columnUp:-1,columnDown:-1};function iE({up:e,down:t},n,r){let i=(e,t,i)=>i>0?[{kind:e,text:z(t,n?i:`${i}+`),action:()=>r(rE)}]:[];return[...i(`cut`,`indirectDown`,t),...i(`info`,`indirectUp`,e)]}var aE=e=>[e.from,e.fromRow,e.to,e.toRow].join(` `),oE=e=>[...new Set(e)];function sE(e,t,n){if(e.tone===`selected`||e.pinned||e.status||e.problems||e.notices?.length||e.before+e.after>0||t.length===0||!t.every(e=>e.copy)||[...t,...n].some(e=>e.status||e.faded||e.unseen))return!1;let[r,i]=[oE(t.map(e=>e.from)),oE(n.map(e=>e.to))];if(r.length>1&&i.length>1||r.some(e=>i.includes(e)))return!1;let[a,o]=[new Set(t.map(e=>e.toRow)),new Set(n.map(e=>e.fromRow))];return[...e.rows.map(e=>e.id),...a,...o].every(e=>a.has(e)&&o.has(e))}function cE(e,t){let n=new Map(e.lines.map(e=>[aE(e),e])),r=new Map;for(let i of e.cards){let e=[...n.values()],[a,o]=[e.filter(e=>e.to===i.id),e.filter(e=>e.from===i.id)];if(!t.includes(i.id)&&sE(i,a,o)){r.set(i.id,i);for(let e of[...a,...o])n.delete(aE(e));for(let e of a)for(let t of o.filter(t=>t.fromRow===e.toRow)){let r={...t,from:e.from,fromRow:e.fromRow},a=n.get(aE(r));n.set(aE(r),{...r,copy:r.copy&&(a?.copy??!0),coarse:(e.coarse||t.coarse)&&(a?.coarse??!0),provisional:e.provisional||t.provisional,declared:e.declared||t.declared,via:oE([...a?.via??[],...e.via,i.id,...t.via])})}}}let i=[...n.values()],a=e=>oE(i.flatMap(t=>t.from===e.id?t.via:[])).map(e=>({id:e,name:r.get(e).fullName})),o=e.cards.filter(e=>!r.has(e.id)).map(e=>({...e,copies:a(e)}));return{...e,cards:o,lines:i}}function lE(e,t,n){let r=new Map(e.cards.map(e=>[e.id,e])),i=new Map;for(let t of e.lines){let n=e.lines.filter(e=>e.from===t.from||e.to===t.to),a=[t.fromRow&&r.get(t.from).rows.length,t.toRow&&r.get(t.to).rows.length];n.length===1&&a.every(e=>Number(e)<=1)&&i.set(t.from,t.to)}let a=new Set(i.values()),o=[];for(let e of[...i.keys()].filter(e=>!a.has(e))){let a=1/0;for(let s=e;s;s=i.get(s)){let e=n(r.get(s));a+e>t&&(o.push([]),a=0),o.at(-1).push(s),a+=e}}return{...e,lanes:!1,stacks:o.filter(e=>e.length>1)}}var uE=({nodes:e})=>({up:Math.max(0,...e.map(e=>e.upstream??0)),down:Math.max(0,...e.map(e=>e.downstream??0))}),dE=45,fE=3e3;function pE(e,t){let{nodes:n,edges:r,options:i}=l9(e,t),{width:a,height:o}=SC(n,r,i);return{width:a*n9,height:o*n9}}function mE(e,t){if(e.cards.length>dE)return!1;let{width:n,height:r}=pE(e,t);return n<=t.width&&r<=t.height}var hE=184,gE=(e,t)=>e.cards.length<=dE&&pE(e,t).width<=t.width;function _E(e,t){if(e.cards.length>dE||gE(e,t))return e;let n={...e,cards:hS(e.cards,yS,hE)};return gE(n,t)?n:e}function vE(e,t,n){if(e.lines.length>fE||mE(e,t))return e;let r=cE(e,n);return mE(r,t)?r:_E(lE(r,t.height,e=>o9(e)+26),t)}function yE(e,t,n){let r=_E(e,t);if(gE(r,t))return r;let i={...e,lines:e.lines.filter(e=>n.has(e.from)||n.has(e.to))};return{...i,omittedLines:e.lines.length-i.lines.length}}function bE(e,t,n){let r=(t,n)=>({up:Math.min(t,e.up),down:Math.min(n,e.down)}),i=(e,r,i)=>{let a=i(e);for(let o=e+1,s=0;o<=r&&s<3;o++)mE(n(i(o)),t)?[a,s]=[i(o),0]:s++;return a},a=i(1,Math.max(e.up,e.down),e=>r(e,e)),{up:o}=i(a.up,e.up,e=>r(e,a.down));return i(a.down,e.down,e=>r(o,e))}function xE(e,t){for(let n=e.lastIndexOf(`.`);n>0;n=e.lastIndexOf(`.`,n-1))if(t.has(e.slice(0,n).toLowerCase()))return e.slice(0,n);return``}function SE(e,t){let n=new Set(e.map(e=>e.path.toLowerCase())),r=new Map;for(let t of e){let e=xE(t.path,n),i=r.get(e.toLowerCase())??[];i.push({column:t,name:t.path.slice(e?e.length+1:0)}),r.set(e.toLowerCase(),i)}let i=(e,n)=>(r.get(e)??[]).flatMap(({column:e,name:a})=>{let o=e.path.toLowerCase(),s=o?r.get(o)?.length??0:0,c={column:e,name:a,depth:n,fields:s,isOpen:s>0&&t(e)};return c.isOpen?[c,...i(o,n+1)]:[c]});return i(``,0)}var CE={id:``,kind:``,icon:``,label:{prefix:``,lines:[],qualifier:[],distant:``},width:0,path:``,name:``,fullName:``,system:``,server:``,detail:``,summary:``,facts:[],region:``,tone:`plain`,status:``,tags:[],restricted:!1,global:!1,pinned:!1,count:0,rows:[],moreRows:0,copies:[],before:0,after:0,producers:[]},wE={from:``,to:``,fromRow:``,toRow:``,tone:`plain`,status:``,coarse:!1,provisional:!1,declared:!1,copy:!1,via:[],weight:1,process:``},TE=new Map([...Object.entries({DATABASE:`PostgreSQL:postgres,PostgreSQL,MySQL,MariaDB,Oracle,SQL Server:sqlserver,SQL Server:mssql,SQLite,Db2,MongoDB,Cassandra,HBase,Elasticsearch,SQL`,WAREHOUSE:`Hive,Doris,StarRocks,Trino,Presto,Impala,Spark,Snowflake,BigQuery,Redshift,ClickHouse,DuckDB,Databricks,Teradata,Vertica,Iceberg,Athena:awsathena`,TOPIC:`Kafka,Pulsar,Kinesis,RabbitMQ`,KEY_VALUE:`Redis,Memcached`,FILE:`S3,S3:s3a,HDFS,Cloud Storage:gs,SFTP,FTP,OSS`,DASHBOARD:`Superset,Metabase,Grafana,Tableau,Looker`}).flatMap(([e,t])=>t.split(`,`).map(t=>{let[n=``,r=n.toLowerCase()]=t.split(`:`);return[r,{name:n,icon:e}]})),[`http`,{name:z(`web`),icon:`PAGE`}],[`https`,{name:z(`web`),icon:`PAGE`}],[`service`,{name:z(`services`),icon:`ENDPOINT`}],[`file`,{name:z(`files`),icon:`FILE`}]]),EE=e=>TE.get(e??``)??{name:e??``,icon:`GROUP`},eD=e=>/^(https?|service|file)$/.test(e??``)?``:EE(e).name,tD=({platform:e,namespace:t})=>e??/^([a-z0-9+-]+):\/\//.exec(t)?.[1]??null;function nD(e,t){let{own:n}=yr(e.filter(e=>e.facts.length>0),e=>e.facts);return{cards:hS(e.map(e=>({...e,summary:[e.possible&&z(`possible`),n(e),e.summary].filter(Boolean).join(` · `)||un(e.kind)})),yS),lines:t,lanes:new Set(e.map(e=>e.region)).size>1,stacks:[]}}function rD(e){let[t,n]=fr(e.name),r=e.__typename===`DataStore`?e:void 0,i=!e.restricted&&r&&eD(tD(r))||un(pr(e));return{...CE,id:e.id,kind:pr(e),icon:hr(e),path:t,name:n,fullName:e.restricted?z(`restrictedHint`):`${e.namespace} ${e.name}`,region:e.region??``,system:i,server:e.restricted?``:lr(e.namespace),detail:e.name.slice(t.length+n.length).trim(),summary:e.deletedAt?z(`deleted`):mr(e),facts:e.deletedAt||mr(e)?[]:[i,e.owners[0]??``],notices:e.notices,tags:[...e.tags,...r?.columnTags??[]],restricted:e.restricted,producers:[]}}var iD=e=>({id:e.id,name:e.path,type:e.type??``,shortType:(e.type??``).toLowerCase().replace(/[(< ].*/,``),tags:e.tags,restricted:e.restricted,lit:!1,status:``}),aD=({sources:e})=>({provisional:e.length>0&&e.every(e=>e.provisional),declared:e.length>0&&e.every(e=>e.origin===`declared`),process:e.find(e=>e.process)?.process?.id??``}),oD=7,sD=16;function cD({graph:e,earlier:t,shown:n,out:r,faded:i,view:a,columns:o,traced:s}){let c=o&&gD(o.now,a.selected,o.then),l=new Map,u=new Map,d=new Set([a.selected,...a.pinned,...a.grown.map(e=>e.slice(0,-1))]),f=tE(e,c?new Set:n,a.open,e=>d.has(e)||t?.nodes.has(e)===!1),p=[...c?new Set([...c.stores.keys(),...a.pinned]):n].flatMap(n=>e.nodes.get(n)??t?.nodes.get(n)??c?.stores.get(n)??[]);for(let r of p.sort((e,t)=>e.name.localeCompare(t.name))){let{id:o}=r,s=e.nodes.get(o)??t?.nodes.get(o),d=f.get(o);if(d){u.set(o,d.id),l.set(d.id,uD(l.get(d.id),d,r,i.has(o)));continue}let p=rD(r),m=i.get(o);if(m&&(p.faded=!0,p.fullName+=`
${fn(m)}`),p.pinned=a.pinned.includes(o),t&&(p.status=t.nodes.has(o)?e.nodes.has(o)?``:`gone`:`added`),u.set(o,o),l.set(o,p),c)p.rows=c.rows.get(o)??[];else if(s?.__typename===`DataStore`){let r=lD(s,t?.nodes.get(o)),i=new Set(SE(s.columns.nodes,()=>!1).map(e=>e.column.id)),c=a.open.includes(o)?r:r.filter(e=>e.status||i.has(e.id)),l=a.open.includes(o)?1/0:o===a.selected||e.starts.has(o)?8:4;p.rows=n.size<=oD||l>4?c.slice(0,l):[],p.mostRows=sD,p.moreRows=p.rows.length>0?Math.max(r.length,s.columns.totalCount)-p.rows.length:0,p.tags=[...p.tags,...r.flatMap(e=>e.tags)]}}for(let t of c?[]:l.values()){let i=t.kind===`GROUP`,o=i?t.rows.map(e=>e.id):[t.id],s=i?CT(t.id):0,c=e=>new Set(o.flatMap(t=>[...e.get(t)??[]]).filter(e=>!n.has(e)&&!r.has(e)&&!a.hidden.includes(e))).size;s<=0&&(t.before=c(e.before)),s>=0&&(t.after=c(e.after))}let m=new Map;for(let n of t?[e,t]:[e])for(let[r,i]of n.edges){let a=u.get(i.from),o=u.get(i.to);if(!a||!o||a===o||c)continue;let s=l.get(o);for(let e of s.kind===`GROUP`?[]:i.sources)e.process&&!s.producers.some(t=>t.id===e.process.id)&&s.producers.push(e.process);i.viaGlobal&&(l.get(a).global=!0);let d=m.get(ar(a,o));if(d){n!==e&&e.edges.has(r)||d.weight++,n===e&&wS(i)&&(d.faded=!1),n===e&&!TS(i)&&(d.unseen=!1);continue}let f=t?.edges.get(r),p=e.edges.get(r);m.set(ar(a,o),{...wE,from:a,to:o,faded:!wS(i),unseen:TS(i),...aD(i),status:t?f?p?String(f.kinds)===String(p.kinds)?``:`changed`:`gone`:`added`:``})}c?_D(c,o.beyond,l,u,m):yD(l,m,l.has(a.selected)?[a.selected]:[...e.starts]),c&&s&&vD(c.columns,s,l,m);for(let e of uT([...m.values()],e=>e.unseen===!0))l.get(e).faded=!0;return nD([...l.values()],[...m.values()])}function lD(e,t){let n=e=>e.columns.nodes.map(iD),r=n(e),i=e=>e.columns.totalCount===e.columns.nodes.length;if(t?.__typename!==`DataStore`||!i(e)||!i(t))return r;let a=new Map(n(t).map(e=>[e.id,e]));for(let e of r){let t=a.get(e.id);e.status=t?t.type===e.type?``:`changed`:`added`,a.delete(e.id)}let o=[...a.values()].map(e=>({...e,status:`gone`}));return[...r.filter(e=>e.status),...o,...r.filter(e=>!e.status)]}function uD(e,t,n,r){let i=rD(n),[a,o]=fr(t.name),s=CT(t.id),c=[...e?.rows??[],iD({...i,path:i.name,type:r?z(`DORMANT`):null})];return{...i,id:t.id,kind:`GROUP`,icon:`GROUP`,path:a,name:o,fullName:`${n.namespace} ${t.name}`,restricted:!1,count:c.length,rows:c,mostRows:t.rows,tags:[...e?.tags??[],...i.tags],notices:[...e?.notices??[],...n.notices],faded:r&&(e?.faded??!0),detail:`${z(s<0?`up`:`down`)} ${Math.abs(s)}`,summary:z(`tableCount`,c.length),facts:i.facts.map((t,n)=>!e||e.facts[n]===t?t:``)}}var dD=({node:e})=>e.__typename===`Column`?e.dataStore.id:e.id,fD=(e,t,n)=>e.nodes.some(e=>e.node.id===t&&n.includes(dD(e)));function pD(e,t,n){let r=e=>(e.upstream??1/0)<=t.up||(e.downstream??1/0)<=t.down,i=e.nodes.filter(e=>r(e)&&(n.length===0||n.includes(dD(e)))),a=new Set(i.map(e=>e.node.id));return{...e,nodes:i,edges:e.edges.filter(e=>a.has(e.from)&&a.has(e.to))}}var mD=e=>[...new Set(e.sources.flatMap(e=>e.expression??[]))].sort().join(`
`);function hD(e,t){let n=new Map(t?.edges.map(e=>[ar(e.from,e.to),e]));return[...e.edges.map(e=>{let r=n.get(ar(e.from,e.to));return n.delete(ar(e.from,e.to)),{...e,status:t?r?mD(r)===mD(e)?``:`changed`:`added`:``}}),...[...n.values()].map(e=>({...e,status:`gone`}))]}function gD(e,t,n){let r=new Map,i=new Map,a=new Map,o=new Map;for(let{node:s,upstream:c,downstream:l}of[...e.nodes,...n?.nodes??[]]){if(r.has(s.id))continue;let e=s.__typename===`Column`?s.dataStore:s;a.set(e.id,e),r.set(s.id,e.id),i.set(s.id,s.id===t?`selected`:c===null?l===null?`plain`:`down`:`up`),s.__typename===`Column`&&o.set(e.id,[...o.get(e.id)??[],{...iD(s),shortType:``,lit:!0}])}return{columns:r,tones:i,stores:a,rows:o,edges:hD(e,n)}}function _D(e,t,n,r,i){let a=t=>n.get(e.columns.get(t)??``);for(let n of t){let t=a(n.from),r=a(n.to);r&&!t&&e.tones.get(n.to)!==`down`&&r.before++,t&&!r&&e.tones.get(n.from)!==`up`&&t.after++}for(let e of n.values())e.tone=`dim`;for(let[t,i]of e.columns){let a=n.get(r.get(i)??``);a&&a.tone!==`selected`&&(a.tone=e.tones.get(t))}for(let t of e.edges){let a=r.get(e.columns.get(t.from)??``),o=r.get(e.columns.get(t.to)??``);if(!a||!o||a===o)continue;let s=(e,t)=>n.get(e).rows.some(e=>e.id===t)?t:``,c=[e.tones.get(t.from),e.tones.get(t.to)].includes(`down`)?`down`:`up`,l=n.get(o);for(let e of t.sources)e.process&&!l.producers.some(t=>t.id===e.process.id)&&l.producers.push(e.process);i.set(ar(t.from,t.to),{...wE,from:a,to:o,fromRow:s(a,t.from),toRow:s(o,t.to),tone:c,status:t.status,coarse:t.coarse,copy:ir(t),faded:!wS(t),unseen:TS(t),...aD(t)})}}function vD(e,t,n,r){for(let[e,n]of r)t.has(e)||(n.coarse=!0);let i=new Set([...t].map(t=>e.get(t)));for(let r of new Set([...e.values()].flatMap(e=>n.get(e)??[])))r.possible=!i.has(r.id),r.rows=r.rows.map(e=>t.has(e.id)?e:{...e,lit:!1,shortType:r.possible?``:z(`possible`)})}function yD(e,t,n){let r=new Map,i=new Map;for(let e of t.values())r.set(e.to,(r.get(e.to)??new Set).add(e.from)),i.set(e.from,(i.get(e.from)??new Set).add(e.to));let a=ur(r,n),o=ur(i,n);for(let t of e.values())t.tone=n.includes(t.id)?`selected`:a.has(t.id)?`up`:o.has(t.id)?`down`:`plain`;for(let e of t.values())e.tone=a.has(e.to)?`up`:o.has(e.from)?`down`:`plain`}var bD=41,xD={width:600,height:480};function SD(){let[e,t]=d.useState(xD);return[e,d.useCallback(e=>{let n=new ResizeObserver(()=>{let{width:n,height:r}=g9({width:e.clientWidth,height:e.clientHeight-bD});t({width:Math.max(n,xD.width),height:Math.max(r,xD.height)})});return n.observe(e),()=>n.disconnect()},[])]}var CD={up:100,down:100};function wD(e,t,n,r){let{selected:i,trail:a}=e.view,o=fD(t,i,a)?a:[],s=e=>pD(e,r,o),c=o.length>0?[]:t.edges;return cD({...e,columns:{now:s(t),then:n&&s(n),beyond:c}})}function TD(e,...t){let n=t.flatMap(t=>t?lT(t,e):[]);return new Set(n.flatMap(e=>[...e.nodes.map(e=>e.node.id),...e.edges.map(e=>ar(e.from,e.to))]))}function ED({graph:e,earlier:t,shown:n,out:r,faded:i,view:a},o,s,c){let[l,u]=d.useMemo(()=>{let l={graph:e,earlier:t,shown:n,out:r,faded:i,view:a,traced:TD(a.selected,o,s)};if(!o)return[cD(l)];let[u,d]=[uE(o),uE(s??o)],f={up:Math.max(u.up,d.up),down:Math.max(u.down,d.down)},{up:p,down:m}=function(e,t){return e.whole||fD(t,e.selected,e.trail)?CD:Math.min(e.columnUp,e.columnDown)<0?void 0:{up:e.columnUp,down:e.columnDown}}(a,o)??bE(f,c,e=>vE(wD(l,o,s,e),c,[])),h={up:Math.min(p,f.up),down:Math.min(m,f.down)};return[wD(l,o,s,h),{shown:h,whole:f}]},[e,t,n,r,i,a,o,s,c]),[f,p]=x9(l,a);return{picture:d.useMemo(()=>u||a.path||a.trail.length>0?vE(f,c,a.unfolded):Math.max(a.up,a.down)===1&&a.grown.length+a.pinned.length===0&&!a.allLines&&!t&&c.width>xD.width?yE(f,c,e.starts):_E(f,c),[f,c,u,a,t,e]),depth:u,health:p}}var eO=({up:e,down:t})=>({columnUp:e,columnDown:t,whole:!1}),tO=(e,t,n,r)=>r({unfolded:[...t.unfolded,...e],...n&&{columnUp:n.shown.up,columnDown:n.shown.down}});function nO(e,t,n,r){let i=[];n&&(n.shown.up<n.whole.up||n.shown.down<n.whole.down)&&i.push({kind:`cut`,text:z(`pathGoesOn`),action:()=>r(eO(n.whole))}),e.omittedLines&&i.push({kind:`cut`,text:z(`omittedLines`,e.omittedLines),action:()=>r({allLines:!0})});let a=[...new Set(e.lines.flatMap(e=>e.via))];return a.length>0&&i.push({kind:`info`,text:z(`foldedCopies`,a.length),action:()=>tO(a,t,n,r)}),t.unfolded.length>0&&i.push({kind:`info`,text:z(`foldAgain`),action:()=>r({unfolded:[]})}),i}var rO=1e3,[iO,aO]=[200,1e4];function oO(e,t,n,r=[]){let[i,a]=d.useState([]),o=e=>i.some(t=>t.nodes.some(({node:t})=>t.id===e&&`columns`in t&&t.columns.totalCount>iO)),s=[{of:e.of,direction:`UPSTREAM`,depth:e.up+1},{of:e.of,direction:`DOWNSTREAM`,depth:e.down+1},...e.grown.map(e=>({of:e.slice(0,-1),direction:e.endsWith(`<`)?`UPSTREAM`:`DOWNSTREAM`,depth:2})),...e.pinned.map(e=>({of:e,direction:`BOTH`,depth:1})),...e.trail.map(e=>({of:e,direction:`BOTH`,depth:1,unimportant:!0})),...r.map(e=>({of:e,direction:`BOTH`,depth:1,unimportant:!0})),...e.open.filter(o).map(e=>({of:e,direction:`BOTH`,depth:0}))],c=d.useContext(ni),l=xt({queries:s.map(r=>({queryKey:[`Lineage`,r,t,e.unimportant,mT(e)],enabled:n,queryFn:({signal:n})=>ri(er,{of:{id:r.of},direction:r.direction,depth:r.depth,limit:r.depth===0?1:rO,columns:r.depth===0?aO:iO,asOf:t||null,unimportant:r.unimportant??e.unimportant,skipUnseen:mT(e)},n,c)}))}),u=i.length===0&&l.some(e=>e.isLoading&&e.failureCount===0)?[]:l.flatMap(e=>e.data?[e.data.lineage]:[]);return(u.length!==i.length||u.some((e,t)=>e!==i[t]))&&a(u),{results:n?l:[],answers:i,error:l.some(e=>e.isLoading)?null:l.find(e=>e.error)?.error??null,loading:l.some(e=>e.isLoading),retry:()=>l.forEach(e=>void e.refetch())}}function sO(e,t){let n=[{id:e.of},{id:e.path}],r=e.at||null,i=ci(nr,{from:n[0],to:n[1],asOf:r},{enabled:e.path!==``}),a=ci(nr,{from:n[1],to:n[0],asOf:r},{enabled:e.path!==``}),[o,s]=e.path===``?[]:[i.data?.paths,a.data?.paths],c=d.useMemo(()=>o&&s&&[o,s],[o,s]),l=c?.flatMap(e=>e.nodes.filter(e=>pr(e)===`ENDPOINT`).map(e=>e.id)),u=oO(e,e.compare?``:e.at,!0,[...new Set(l)]),f=oO(e,e.at,e.compare&&e.at!==``),p=cr(e.selected)?e.selected:``,m=xT(p,e.compare?``:e.at,e),h=xT(e.compare&&e.at?p:``,e.at,e),g=xT(m.data?p:``,e.compare?``:e.at,{...e,direct:!1}),_=d.useMemo(()=>m.data&&g.data&&nE(vT(e,m.data.lineage).lineage,vT(e,g.data.lineage).lineage),[m.data,g.data,e]),v=d.useMemo(()=>c?sr(c,e.of,u.answers.flatMap(e=>e.edges)):or(u.answers,e.of),[u.answers,e.of,c]),y=d.useMemo(()=>e.compare&&!e.path&&f.answers.length>0?or(f.answers,e.of):void 0,[f.answers,e.compare,e.path,e.of]),b=e.trail.length>0,x=d.useMemo(()=>{let t=_T(e,v);if(y)for(let n of _T(e,y).shown)t.shown.add(n);return t},[v,y,e]),S=d.useMemo(()=>p&&m.data?yT(e,m.data.lineage):void 0,[p,m.data,e]),C=S??x,[w,T]=SD(),{picture:E,depth:D,health:O}=ED({graph:v,earlier:y,...x,faded:C.faded,view:e},S?.lineage,h.data?.lineage,w),[k,A]=d.useState({column:``,card:``}),j=E.cards.find(e=>k.column===p&&e.id===k.card)??E.cards.find(e=>e.tone===`selected`),M=d.useMemo(()=>({select:(n,r)=>{n.kind===`GROUP`&&!r?t({open:[...e.open,n.id]}):t({selected:r??n.id,process:``})},grow:(n,r)=>{if(ST(n.id))return t({[r===`<`?`up`:`down`]:Math.abs(CT(n.id))+1});if(!D)return t({grown:[...e.grown,n.id+r],selected:n.id});A({column:e.selected,card:n.id}),t(eO({up:D.shown.up+Number(r===`<`),down:D.shown.down+Number(r===`>`)}))},unfold:n=>{A({column:e.selected,card:n.id}),tO(n.copies.map(e=>e.id),e,D,t)},selectLine:(n,r)=>{let i=r.filter(e=>e.kind===`GROUP`).map(e=>e.id);t(i.length>0?{open:[...e.open,...i]}:{process:n.process})},showProcess:e=>t({process:e}),showRows:n=>t({open:[...e.open,n.id]})}),[e,D,t]),ee=[...u.results,...f.results,m,h,i,a],N=xs(),te=E.cards.some(e=>sC(e.tags,N)),ne=oT(...ee,O,{error:g.error,refetch:g.refetch}),P=e.open.filter(ST),re=S?S.lineage.hidden.unseen:v.unseen,ie=d.useMemo(()=>fT(S?[S.lineage]:u.answers),[S,u.answers]),F=[...ne,...y&&ne.some(e=>e.kind!==`info`)?[{kind:`gap`,text:z(`uncertainDifference`)}]:[],..._&&g.data?iE(_,g.data.lineage.complete,t):[],...te?[{kind:`legend`,text:z(`dotLegend`)}]:[],...nO(E,e,D,t),...e.path||b?[]:function(e,t,n){return t===0&&!e.unimportant?[]:[{kind:`info`,text:e.unimportant?z(`unimportantShown`):z(`unimportant`,t),action:()=>n({unimportant:!e.unimportant})}]}(e,p&&m.data?m.data.lineage.hidden.unimportant:v.unimportant,t),...bT(e,C,t),...hT(e,re,ie,t),...E.lines.some(e=>e.unseen)?[{kind:`line`,text:z(`unseenLine`)}]:[],...E.lines.some(e=>e.faded)?[{kind:`line`,text:z(`fadedLine`)}]:[],...v.temporary>0?[{kind:`info`,text:z(`temporary`,v.temporary)}]:[],...E.lines.some(e=>e.coarse&&!e.unseen)?[{kind:`line`,text:z(`coarse`)}]:[],...E.lines.some(e=>e.provisional)?[{kind:`line`,text:z(`provisional`)}]:[],...E.lines.some(e=>e.declared)?[{kind:`line`,text:z(`declaredLine`)}]:[],...y?[{kind:`added`,text:z(`added`)},{kind:`changed`,text:z(`differs`)},{kind:`gone`,text:z(`gone`)}]:[],...P.length>0?[{kind:`info`,text:z(`openGroups`,P.length),action:()=>t({open:e.open.filter(e=>!ST(e))})}]:[],...e.hidden.length>0?[{kind:`info`,text:z(`hiddenCards`,e.hidden.length),action:()=>t({hidden:[]})}]:[]],ae=[e.of,e.path,e.up,e.down,b,e.allLines,e.inactive,e.unseen,e.possible,e.production],oe={picture:E,actions:M,label:[z(`picture`),v.nodes.get(e.of)?.name].filter(Boolean).join(`: `),lean:p?0:Math.sign(e.down-e.up),anchor:j?.id??v.starts.values().next().value??``,fitKey:[ae,w.width,!!c,u.loading,p&&m.data&&[p,E.cards.length]].join()},se=d.useMemo(()=>[...u.answers,...m.data?[m.data.lineage]:[]],[u.answers,m.data]),ce=u.answers.length>0,le=ce&&[...ee,g].some(e=>e.isLoading),ue=[`production`,...new Set([...v.starts].flatMap(e=>mr(v.nodes.get(e))||[]))];return{canvas:oe,notes:F,answers:se,depth:D,drawn:{depth:D?.shown,activeOnly:C.folded>0&&!e.inactive,skipUnseen:re>0,environments:C.foreign>0&&e.production?ue:void 0},indirect:_,faded:C.faded,probed:ie,drawing:T,loaded:ce,busy:le,error:u.error,retry:u.retry}}function cO(e,t,n=null){let{id:r,region:i,namespace:a,name:o,restricted:s}=t;return{id:r,kind:e,region:i,namespace:a,name:o,column:n,restricted:s}}function lO(e,t){for(let{nodes:n,edges:r}of t){for(let{node:t}of n){if(t.id===e&&t.__typename===`Column`)return cO(`COLUMN`,t,t.path);if(t.id===e)return cO(t.__typename===`Process`?`PROCESS`:`DATASTORE`,t);if(`dataStore`in t&&t.dataStore.id===e)return cO(`DATASTORE`,t.dataStore);let n=`columns`in t&&t.columns.nodes.find(t=>t.id===e);if(n)return cO(`COLUMN`,{...t,...n},n.path)}for(let{sources:t}of r)for(let{process:n}of t)if(n?.id===e)return cO(`PROCESS`,n)}}function uO({subject:{of:e,up:t,down:n},click:r}){let{data:i,error:a,refetch:o}=ci(Cn,{of:e}),s=i?.lineage.root,c=d.useMemo(()=>{if(!s)return;let e=s.__typename===`Column`?{of:s.dataStore.id,selected:s.id}:{of:s.id};return{...is,...e,up:t,down:n,columnUp:t,columnDown:n}},[s,t,n]);return c?g.jsx(dO,{start:c,click:r},[s?.id,t,n].join()):a?g.jsx(ms,{error:a,retry:()=>void o()}):g.jsx(ps,{})}function dO({start:e,click:t}){let[n,r]=d.useState(e),i=d.useCallback(t=>r(n=>as(n,t,e)),[e]),{canvas:a,notes:o,answers:s,drawing:c,loaded:l,busy:u,error:f,retry:p}=sO(n,i),m=a.actions,h=d.useMemo(()=>{let e=e=>{let n=lO(e,s);return!n||t(n)};return{...m,select:(t,n)=>e(n??t.id)&&m.select(t,n),showProcess:e,selectLine:(t,n)=>n.some(e=>e.kind===`GROUP`)?m.selectLine(t,n):e(t.process)}},[m,s,t]);if(f&&!l)return g.jsx(ms,{error:f,retry:p});let _=a.picture.cards.length===0;return g.jsxs(`div`,{className:`drawing`,ref:c,onKeyDown:t=>t.key===`Escape`&&i({selected:e.selected}),children:[l?_?g.jsx(`p`,{className:`empty`,children:z(`noFlows`)}):g.jsx(eT,{...a,actions:h}):g.jsx(ps,{}),g.jsx(hs,{notes:o,busy:u})]})}var fO=`
  .frame { display: flex; height: 100%; overflow: hidden; isolation: isolate; border-radius: inherit }
  .frame { background: var(--ground); color: var(--ink); font-family: ${nn} }
  .empty { max-height: 100%; overflow: auto; flex-wrap: nowrap; overflow-wrap: anywhere }
  .notes details div { max-height: 160px }`,pO=new CSSStyleSheet;pO.replaceSync([`
  :host { display: block; height: 400px }
  :host([hidden]) { display: none }
  .frame { all: initial; direction: ltr; visibility: inherit }`,`.react-flow{--xy-edge-stroke-default:#b1b1b7;--xy-edge-stroke-width-default:1;--xy-edge-stroke-selected-default:#555;--xy-connectionline-stroke-default:#b1b1b7;--xy-connectionline-stroke-width-default:1;--xy-attribution-background-color-default:#ffffff80;--xy-minimap-background-color-default:#fff;--xy-minimap-mask-background-color-default:#f0f0f099;--xy-minimap-mask-stroke-color-default:transparent;--xy-minimap-mask-stroke-width-default:1;--xy-minimap-node-background-color-default:#e2e2e2;--xy-minimap-node-stroke-color-default:transparent;--xy-minimap-node-stroke-width-default:2;--xy-background-color-default:transparent;--xy-background-pattern-dots-color-default:#91919a;--xy-background-pattern-lines-color-default:#eee;--xy-background-pattern-cross-color-default:#e2e2e2;background-color:var(--xy-background-color,var(--xy-background-color-default));--xy-node-border-default:1px solid #bbb;--xy-node-border-selected-default:1px solid #555;--xy-handle-background-color-default:#333;--xy-selection-background-color-default:#9696b41a;--xy-selection-border-default:1px dotted #9b9b9bcc;--xy-resize-background-color-default:#3367d9;direction:ltr}.react-flow.dark{--xy-edge-stroke-default:#3e3e3e;--xy-edge-stroke-width-default:1;--xy-edge-stroke-selected-default:#727272;--xy-connectionline-stroke-default:#b1b1b7;--xy-connectionline-stroke-width-default:1;--xy-attribution-background-color-default:#96969640;--xy-minimap-background-color-default:#141414;--xy-minimap-mask-background-color-default:#3c3c3c99;--xy-minimap-mask-stroke-color-default:transparent;--xy-minimap-mask-stroke-width-default:1;--xy-minimap-node-background-color-default:#2b2b2b;--xy-minimap-node-stroke-color-default:transparent;--xy-minimap-node-stroke-width-default:2;--xy-background-color-default:#141414;--xy-background-pattern-dots-color-default:#555;--xy-background-pattern-lines-color-default:#333;--xy-background-pattern-cross-color-default:#333;--xy-node-color-default:#f8f8f8}.react-flow__background{background-color:var(--xy-background-color-props,var(--xy-background-color,var(--xy-background-color-default)));pointer-events:none;z-index:-1}.react-flow__container{width:100%;height:100%;position:absolute;top:0;left:0}.react-flow__pane{z-index:1;touch-action:none}.react-flow__pane.draggable{cursor:grab}.react-flow__pane.dragging{cursor:grabbing}.react-flow__pane.selection{cursor:pointer}.react-flow__viewport{transform-origin:0 0;z-index:2;pointer-events:none}.react-flow__renderer{z-index:4}.react-flow__selection{z-index:6}.react-flow__nodesselection-rect:focus,.react-flow__nodesselection-rect:focus-visible{outline:none}.react-flow__edge-path{stroke:var(--xy-edge-stroke,var(--xy-edge-stroke-default));stroke-width:var(--xy-edge-stroke-width,var(--xy-edge-stroke-width-default));fill:none}.react-flow__connection-path{stroke:var(--xy-connectionline-stroke,var(--xy-connectionline-stroke-default));stroke-width:var(--xy-connectionline-stroke-width,var(--xy-connectionline-stroke-width-default));fill:none}.react-flow .react-flow__edges{position:absolute}.react-flow .react-flow__edges svg{pointer-events:none;position:absolute;overflow:visible}.react-flow__edge{pointer-events:visibleStroke}.react-flow__edge.selectable{cursor:pointer}.react-flow__edge.animated path{stroke-dasharray:5;animation:.5s linear infinite dashdraw}.react-flow__edge.animated path.react-flow__edge-interaction{stroke-dasharray:none;animation:none}.react-flow__edge.inactive{pointer-events:none}.react-flow__edge.selected,.react-flow__edge:focus,.react-flow__edge:focus-visible{outline:none}.react-flow__edge.selected .react-flow__edge-path,.react-flow__edge.selectable:focus .react-flow__edge-path,.react-flow__edge.selectable:focus-visible .react-flow__edge-path{stroke:var(--xy-edge-stroke-selected,var(--xy-edge-stroke-selected-default))}.react-flow__edge-textwrapper{pointer-events:all}.react-flow__edge .react-flow__edge-text{pointer-events:none;-webkit-user-select:none;user-select:none}.react-flow__arrowhead polyline{stroke:var(--xy-edge-stroke,var(--xy-edge-stroke-default))}.react-flow__arrowhead polyline.arrowclosed{fill:var(--xy-edge-stroke,var(--xy-edge-stroke-default))}.react-flow__connection{pointer-events:none}.react-flow__connection .animated{stroke-dasharray:5;animation:.5s linear infinite dashdraw}svg.react-flow__connectionline{z-index:1001;position:absolute;overflow:visible}.react-flow__nodes{pointer-events:none;transform-origin:0 0}.react-flow__node{-webkit-user-select:none;user-select:none;pointer-events:all;transform-origin:0 0;box-sizing:border-box;cursor:default;position:absolute}.react-flow__node.selectable{cursor:pointer}.react-flow__node.draggable{cursor:grab;pointer-events:all}.react-flow__node.draggable.dragging{cursor:grabbing}.react-flow__nodesselection{z-index:3;transform-origin:0 0;pointer-events:none}.react-flow__nodesselection-rect{pointer-events:all;cursor:grab;position:absolute}.react-flow__handle{pointer-events:none;background-color:var(--xy-handle-background-color,var(--xy-handle-background-color-default));min-width:5px;min-height:5px;position:absolute}.react-flow__handle.connectingfrom{pointer-events:all}.react-flow__handle.connectionindicator{pointer-events:all;cursor:crosshair}.react-flow__handle-bottom{top:auto;bottom:0;left:50%;transform:translate(-50%,50%)}.react-flow__handle-top{top:0;left:50%;transform:translate(-50%,-50%)}.react-flow__handle-left{top:50%;left:0;transform:translate(-50%,-50%)}.react-flow__handle-right{top:50%;right:0;transform:translate(50%,-50%)}.react-flow__edgeupdater{cursor:move;pointer-events:all}.react-flow__pane.selection .react-flow__panel{pointer-events:none}.react-flow__panel{z-index:5;margin:15px;position:absolute}.react-flow__panel.top{top:0}.react-flow__panel.bottom{bottom:0}.react-flow__panel.top.center,.react-flow__panel.bottom.center{left:50%;transform:translate(-15px)translate(-50%)}.react-flow__panel.left{left:0}.react-flow__panel.right{right:0}.react-flow__panel.left.center,.react-flow__panel.right.center{top:50%;transform:translateY(-15px)translateY(-50%)}.react-flow__attribution{background:var(--xy-attribution-background-color,var(--xy-attribution-background-color-default));margin:0;padding:2px 3px;font-size:10px}.react-flow__attribution a{color:#999;text-decoration:none}@keyframes dashdraw{0%{stroke-dashoffset:10px}}.react-flow__edgelabel-renderer{pointer-events:none;-webkit-user-select:none;user-select:none;width:100%;height:100%;position:absolute;top:0;left:0}.react-flow__viewport-portal{-webkit-user-select:none;user-select:none;width:100%;height:100%;position:absolute;top:0;left:0}.react-flow__minimap{background:var(--xy-minimap-background-color-props,var(--xy-minimap-background-color,var(--xy-minimap-background-color-default)))}.react-flow__minimap-svg{display:block}.react-flow__minimap-mask{fill:var(--xy-minimap-mask-background-color-props,var(--xy-minimap-mask-background-color,var(--xy-minimap-mask-background-color-default)));stroke:var(--xy-minimap-mask-stroke-color-props,var(--xy-minimap-mask-stroke-color,var(--xy-minimap-mask-stroke-color-default)));stroke-width:var(--xy-minimap-mask-stroke-width-props,var(--xy-minimap-mask-stroke-width,var(--xy-minimap-mask-stroke-width-default)))}.react-flow__minimap-node{fill:var(--xy-minimap-node-background-color-props,var(--xy-minimap-node-background-color,var(--xy-minimap-node-background-color-default)));stroke:var(--xy-minimap-node-stroke-color-props,var(--xy-minimap-node-stroke-color,var(--xy-minimap-node-stroke-color-default)));stroke-width:var(--xy-minimap-node-stroke-width-props,var(--xy-minimap-node-stroke-width,var(--xy-minimap-node-stroke-width-default)))}.react-flow__background-pattern.dots{fill:var(--xy-background-pattern-color-props,var(--xy-background-pattern-color,var(--xy-background-pattern-dots-color-default)))}.react-flow__background-pattern.lines{stroke:var(--xy-background-pattern-color-props,var(--xy-background-pattern-color,var(--xy-background-pattern-lines-color-default)))}.react-flow__background-pattern.cross{stroke:var(--xy-background-pattern-color-props,var(--xy-background-pattern-color,var(--xy-background-pattern-cross-color-default)))}.react-flow__controls{flex-direction:column;display:flex}.react-flow__controls.horizontal{flex-direction:row}.react-flow__controls-button{justify-content:center;align-items:center;width:26px;height:26px;padding:4px;display:flex}.react-flow__controls-button svg{fill:currentColor;width:100%;max-width:12px;max-height:12px}.react-flow__node-input,.react-flow__node-default,.react-flow__node-output,.react-flow__node-group{border:var(--xy-node-border,var(--xy-node-border-default));color:var(--xy-node-color,var(--xy-node-color-default))}.react-flow__node-input.selected,.react-flow__node-input:focus,.react-flow__node-input:focus-visible,.react-flow__node-default.selected,.react-flow__node-default:focus,.react-flow__node-default:focus-visible,.react-flow__node-output.selected,.react-flow__node-output:focus,.react-flow__node-output:focus-visible,.react-flow__node-group.selected,.react-flow__node-group:focus,.react-flow__node-group:focus-visible{border:var(--xy-node-border-selected,var(--xy-node-border-selected-default));outline:none}.react-flow__nodesselection-rect,.react-flow__selection{background:var(--xy-selection-background-color,var(--xy-selection-background-color-default));border:var(--xy-selection-border,var(--xy-selection-border-default))}.react-flow__resize-control{position:absolute}.react-flow__resize-control.left,.react-flow__resize-control.right{cursor:ew-resize}.react-flow__resize-control.top,.react-flow__resize-control.bottom{cursor:ns-resize}.react-flow__resize-control.top.left,.react-flow__resize-control.bottom.right{cursor:nwse-resize}.react-flow__resize-control.bottom.left,.react-flow__resize-control.top.right{cursor:nesw-resize}.react-flow__resize-control.handle{background-color:var(--xy-resize-background-color,var(--xy-resize-background-color-default));border:1px solid #fff;border-radius:1px;width:5px;height:5px;translate:-50% -50%}.react-flow__resize-control.handle.left{top:50%;left:0}.react-flow__resize-control.handle.right{top:50%;left:100%}.react-flow__resize-control.handle.top{top:0;left:50%}.react-flow__resize-control.handle.bottom{top:100%;left:50%}.react-flow__resize-control.handle.top.left,.react-flow__resize-control.handle.bottom.left{left:0}.react-flow__resize-control.handle.top.right,.react-flow__resize-control.handle.bottom.right{left:100%}.react-flow__resize-control.line{border-color:var(--xy-resize-background-color,var(--xy-resize-background-color-default));border-style:solid;border-width:0}.react-flow__resize-control.line.left,.react-flow__resize-control.line.right{width:1px;height:100%;top:0;transform:translate(-50%)}.react-flow__resize-control.line.left{border-left-width:1px;left:0}.react-flow__resize-control.line.right{border-right-width:1px;left:100%}.react-flow__resize-control.line.top,.react-flow__resize-control.line.bottom{width:100%;height:1px;left:0;transform:translateY(-50%)}.react-flow__resize-control.line.top{border-top-width:1px;top:0}.react-flow__resize-control.line.bottom{border-bottom-width:1px;top:100%}`.replaceAll(`--xy-`,`--headwater-xy-`),`.frame{--lightningcss-light:initial;--lightningcss-dark: ;color-scheme:light;--ground:#fff;--lane-a:#f8fafb;--lane-b:#f1f5f7;--card:#fff;--ink:#16202a;--quiet:#5c6b7a;--hair:#d9e0e6;--hover:#eef3f5;--accent:#0b6b63;--up:#13743a;--down:#b84a0c;--red:#c81e3a;--amber:#925400;--amber-ground:#fff5dc;--line-plain:#a9b6c2;--line-dim:#e3e8ec;--line-up:#3f9f63;--line-down:#df8040;--line-selected:#0b6b63;--added:#1d6fd1;--gone:#8d6bb8;--changed:#b0509a;--sensitive:#7436c9;font-variant-ligatures:no-contextual;accent-color:var(--accent);font:13px/1.5 Inter Variable,system-ui,sans-serif}.frame[data-theme=dark]{--lightningcss-light: ;--lightningcss-dark:initial;color-scheme:dark;--ground:#10161b;--lane-a:#141b21;--lane-b:#192128;--card:#1b242c;--ink:#e5ebf0;--quiet:#98a7b5;--hair:#2d3943;--hover:#26323c;--accent:#4fc3b5;--up:#6fd08f;--down:#f4a06a;--red:#ff7a8e;--amber:#f3c061;--amber-ground:#3a2e12;--line-plain:#51616f;--line-dim:#27323b;--line-up:#4cae70;--line-down:#d98a52;--line-selected:#4fc3b5;--added:#6aa9f4;--gone:#b99be0;--changed:#e08ccb;--sensitive:#c4a2ff}*{box-sizing:border-box}html,body,#page{height:100%;margin:0;overflow:hidden}body{background:var(--ground);color:var(--ink)}#page{flex-direction:column;display:flex}button,input,select{font:inherit;color:inherit}button{cursor:pointer;text-align:start;background:0 0;border:0;padding:0}button:disabled{opacity:.45;cursor:default}:focus-visible{outline:2px solid var(--accent);outline-offset:1px}h1,h2,h3,p,ul,ol,dl,dd{margin:0;padding:0}ul,ol{list-style:none}a{color:var(--accent)}.quiet,small{color:var(--quiet)}small{font-size:11px}time,.number,.hops,.grow{font-variant-numeric:tabular-nums}.space{flex:1}i.sensitive{background:var(--sensitive);border-radius:50%;flex:none;width:6px;height:6px}i.sensitive:is(.possible,.loads){border:1.5px solid var(--sensitive);background:0 0;width:7px;height:7px}.lock{color:var(--quiet);flex:none}.spin{animation:1s linear infinite spin}@keyframes spin{to{transform:rotate(1turn)}}@media (prefers-reduced-motion:reduce){*{transition:none!important;animation-duration:4s!important}}header{border-bottom:1px solid var(--hair);flex:none;align-items:center;gap:12px;height:48px;padding:0 16px;display:flex}header>button{color:var(--quiet);padding:4px;display:flex}header a{white-space:nowrap;text-decoration:none}header select{color:var(--quiet);background:0 0;border:0}header option{color:#16202a;background:#fff}.logo{color:var(--accent);align-items:center;gap:8px;font-size:15px;font-weight:650;display:flex}.search{flex:0 440px;align-items:center;min-width:0;display:flex;position:relative}.search>svg{color:var(--quiet);pointer-events:none;position:absolute;left:10px}.search input{border:1px solid var(--hair);background:var(--card);border-radius:6px;width:100%;height:32px;padding:0 10px 0 34px}.search input::placeholder{color:var(--quiet);opacity:1}.search input::-webkit-search-cancel-button{display:none}.search.large{flex:none;max-width:640px}.search.large input{border-radius:8px;height:44px;padding-left:42px;font-size:16px}.search.large>svg{left:14px}.results{z-index:20;background:var(--card);border:1px solid var(--hair);border-radius:8px;max-height:70vh;padding:4px;position:absolute;top:calc(100% + 4px);left:0;right:0;overflow:auto;box-shadow:0 8px 28px #0003}.results p:has(.link){background:var(--card);position:sticky;bottom:-4px}.results .link{color:var(--accent)}.results p{padding:4px 8px;font-size:12px}.results li{cursor:pointer;border-radius:4px;flex-wrap:wrap;align-items:center;gap:0 8px;padding:5px 8px;display:flex}.results li>svg{color:var(--quiet);flex:none}.results li span{overflow-wrap:anywhere;max-width:calc(100% - 24px);font-weight:550}.results li small{text-overflow:ellipsis;white-space:nowrap;flex:90px;min-width:0;overflow:hidden}.results li .excerpt{flex:0 0 100%;padding-left:23px}header .results{min-width:min(640px,100vw - 20px)}.results li[aria-selected=true]{background:var(--hover)}mark{color:var(--accent);background:0 0;font-weight:700}main{flex:1;min-height:0;display:flex;overflow:hidden}.drawing{flex-direction:column;flex:1;min-width:0;display:flex;position:relative}.toolbar{border-bottom:1px solid var(--hair);flex-wrap:wrap;align-items:center;gap:8px;min-height:40px;padding:4px 12px;display:flex}.toolbar button,.action{border-radius:4px;align-items:center;gap:6px;min-height:26px;padding:0 8px;display:inline-flex}.toolbar button:hover:enabled,.zoom button:hover{background:var(--hover)}.toolbar button.on{color:var(--accent)}.hops{border:1px solid var(--hair);border-radius:6px;align-items:center;gap:2px;padding-left:8px;display:flex}.hops b{white-space:nowrap;text-align:center;min-width:16px}.hops.up>span,.hops.up b{color:var(--up)}.hops.down>span,.hops.down b{color:var(--down)}.hops button{padding:0 4px}.hops .all{color:var(--quiet)}.hops .indirect{color:var(--quiet);white-space:nowrap}.hops.down .indirect{color:var(--amber);background:var(--amber-ground)}.toggle{border:1px solid var(--hair);border-radius:6px;display:flex}.toggle svg{display:none}.toggle button{color:var(--quiet)}.toggle button[data-state=on]{color:var(--ink);background:var(--hover);font-weight:600}.popover{z-index:30;background:var(--card);border:1px solid var(--hair);border-radius:8px;flex-direction:column;gap:8px;padding:12px;display:flex;box-shadow:0 8px 28px #0003}.popover label{flex-direction:column;gap:4px;display:flex}.popover input[type=datetime-local]{border:1px solid var(--hair);background:var(--ground);border-radius:4px;height:28px;padding:0 6px}.popover button{color:var(--accent);align-self:start}.menu{gap:0;padding:4px}.menu>*{cursor:pointer;border-radius:4px;outline:0;padding:6px 12px}.menu>[data-highlighted]{background:var(--hover)}.check{align-items:center;gap:6px;flex-direction:row!important;display:flex!important}.canvas{flex:1;min-height:0;position:relative}.canvas .react-flow{background:var(--ground)}.react-flow__background{display:none}.lines{pointer-events:none;z-index:-1;width:100%;height:100%;font-family:inherit;position:absolute;inset:0}.react-flow__node{pointer-events:all!important}.waiting{display:flex;position:absolute;inset:0}.zoom{background:var(--card);border:1px solid var(--hair);z-index:5;border-radius:6px;display:flex;position:absolute;bottom:6px;right:12px}.zoom button{padding:7px;display:flex}.notes{z-index:5;flex-wrap:wrap;align-items:start;gap:4px;max-width:calc(100% - 124px);font-size:12px;display:flex;position:absolute;bottom:8px;left:12px}.notes li{background:var(--card);color:var(--quiet);border:1px solid var(--hair);border-radius:4px;align-items:center;gap:6px;padding:2px 8px;display:flex}.notes .gap,.notes .cut{color:var(--amber);background:var(--amber-ground);border-color:currentColor}.notes svg{flex:none}.notes li:has(details){white-space:normal;align-items:start;max-width:100%}.notes li:has(details) svg{margin-top:2px}.notes details{min-width:0}.notes details summary{cursor:pointer;color:inherit;font-weight:inherit}.notes details div{max-height:40vh;overflow:auto}.notes details p{margin:4px 0}.notes li>details:not([open])>summary{-webkit-line-clamp:1;-webkit-box-orient:vertical;display:-webkit-box;overflow:hidden}.notes summary:before{content:"▸ "}.notes [open]>summary:before{content:"▾ "}.notes summary{list-style:none}.notes .cause{border-top:1px solid color-mix(in srgb, currentColor 25%, transparent);margin-top:4px}.notes .cause summary{padding:3px 0}.notes .cause details p{margin-left:12px}.notes a{color:inherit;text-decoration:underline}.region-banner p{color:var(--amber);background:var(--amber-ground);overflow-wrap:anywhere;padding:4px 16px}.region-banner p svg{vertical-align:-2px}.drawing>.notes>:is(.info,.key:not(:has([open]))){background:color-mix(in srgb, var(--ground) 85%, transparent);border-color:#0000;padding-inline:4px}.drawing>.notes>.info>button{-webkit-text-decoration-color:var(--line-plain);text-decoration-color:var(--line-plain)}.notes .legend:before{content:"● ";color:var(--sensitive)}.notes .added:before,.notes .changed:before,.notes .gone:before{content:"";border-top:2px solid var(--added);width:16px}.notes .gone:before{border-top:2px dashed var(--gone)}.notes .changed:before{border-color:var(--changed)}.notes button{text-decoration:underline}:is(.list,.pane,.results,.changes) .notes{overflow-wrap:anywhere;max-width:none;margin:4px 0;position:static}.changes .notes{padding:0 16px}.toolbar .chip{background:var(--accent);color:var(--ground);white-space:nowrap}.toolbar .chip:hover:enabled{background:var(--accent);text-decoration:underline}.empty{text-align:center;flex-wrap:wrap;justify-content:center;align-items:center;gap:10px;max-width:520px;margin:auto;padding:32px;display:flex}div.empty,form.empty{flex-direction:column}.empty button,.action{border:1px solid var(--hair);border-radius:6px;padding:4px 12px}.empty input{border:1px solid var(--hair);background:var(--card);border-radius:4px;height:28px}.side{width:var(--width);border-left:1px solid var(--hair);flex:none;max-width:calc(100vw - 360px);display:flex;position:relative}.side>[role=separator]{z-index:6;cursor:col-resize;touch-action:none;-webkit-user-select:none;user-select:none;outline-offset:-2px;width:8px;position:absolute;inset:0 auto 0 -4px}.side>[role=separator]:after{content:"";background:var(--line-plain);border-radius:3px;width:5px;height:32px;position:absolute;top:calc(50% - 16px);left:1px}.side>[role=separator]:is(:hover,:active):after{background:var(--accent)}.pane>*{flex:none}.pane{flex-direction:column;flex:1;align-items:stretch;gap:12px;min-width:0;padding:16px;display:flex;overflow:auto}.pane h1{overflow-wrap:anywhere;gap:8px;font-size:16px;line-height:22px;display:flex}.pane h1 svg{color:var(--quiet);flex:none;margin-top:2px}.pane h1 small{font-size:12px;font-weight:400;line-height:16px;display:block}.pane h1+.quiet{margin-top:-10px;padding-left:26px}.pane h2{margin-bottom:4px;font-size:12px;font-weight:600}.pane dl{grid-template-columns:auto minmax(0,1fr);gap:2px 12px;font-size:12px;display:grid}.pane dt{color:var(--quiet)}.pane dd{overflow-wrap:anywhere}.pane li button{overflow-wrap:anywhere;border-radius:3px;align-items:center;gap:6px;width:100%;padding:1px 4px;display:flex}.pane li button:hover{background:var(--hover)}.short{white-space:nowrap;text-overflow:ellipsis;flex:1;min-width:0;overflow:hidden}.pane li small{flex:none;margin-left:auto}button .short small{margin-left:6px}.pane .sources li{padding-bottom:6px}.pane .sources small{margin-left:4px}code{overflow-wrap:anywhere;font:12px/1.5 ui-monospace,SF Mono,Menlo,Consolas,monospace}.pane .sources code{margin-left:4px;display:block}.pane .sources .gone{color:var(--gone);text-decoration:line-through}.buttons{flex-wrap:wrap;gap:4px;display:flex}.buttons .action{overflow-wrap:anywhere;padding:0 8px;text-decoration:none;color:inherit!important}.buttons details[open]{width:100%}.pane{outline:0}.pane input.filter{border:1px solid var(--hair);background:var(--card);border-radius:4px;width:100%;height:26px;margin-bottom:4px;padding:0 8px}.if-dropped{font-weight:600;text-decoration:underline}.if-dropped.breaking{color:var(--red)}.own-formula{background:var(--lane-b);white-space:pre-line;margin-bottom:6px;padding:4px 8px;display:block}.line-link{white-space:nowrap;font-size:12px}.unseen{clip-path:inset(50%);width:1px;height:1px;position:absolute;overflow:hidden}.menu>[data-disabled]{opacity:.5;cursor:default}.links{gap:16px;display:flex}.pane .link{overflow-wrap:anywhere;color:var(--accent);align-self:start;align-items:center;gap:4px;display:inline-flex}.action{align-self:start}.action:hover{background:var(--hover)}.tags{flex-wrap:wrap;gap:4px;display:flex}.tags span{border:1px solid var(--hair);border-radius:10px;padding:0 8px;font-size:12px}.tags .red{color:var(--red);border-color:currentColor}.tags .violet{color:var(--sensitive);border-color:currentColor}.tags .possible{border-style:dashed}.tag-list{flex-direction:column;gap:8px;display:flex}.tag-list .tags{overflow-wrap:anywhere;align-items:baseline}.tag-list small{flex:180px}.tag-list ol{border-left:1px solid var(--hair);color:var(--accent);margin:4px 0 0 12px;padding-left:4px;font-size:12px}.tag-list svg{flex:none}.flags .notice+.notice{margin-top:4px}.pane section .empty{padding:12px}.warning{color:var(--amber)}.notice-mark{color:var(--amber);display:inline-flex}.notice{border-left:3px solid var(--amber);background:var(--amber-ground);white-space:pre-line;overflow-wrap:anywhere;padding:6px 10px}.notice small{color:var(--amber);display:block}.pane .dashboards li{align-items:center;display:flex}.pane .dashboards li svg{flex:none}.pane .dashboards li small{text-align:right;flex:0 auto}.pane .dashboards a{padding:5px;display:flex}.pane .usage .days{align-items:end;gap:2px;height:36px;margin-bottom:2px;display:flex}.pane .usage .days i{background:var(--accent);border-radius:1px;flex:1;min-height:2px}.pane .usage .days .unknown{background:var(--hair)}.pane .usage dl{margin-top:4px}.pane .task h2+dl{margin-bottom:8px}.pane .task li,.source-list li{overflow-wrap:anywhere}.pane .declarations li{overflow-wrap:anywhere;grid-template-columns:minmax(0,1fr) auto;column-gap:8px;padding-bottom:6px;display:grid}.pane .declarations li button{color:var(--accent);align-self:start;font-size:12px}.pane .declarations li small{grid-column:1/-1;margin:0}.pane .declarations li .choices{gap:8px;display:flex}.pane .declarations li.history span{text-decoration:line-through}.declarations form{border:1px solid var(--hair);border-radius:6px;flex-direction:column;gap:8px;padding:12px;display:flex}.declarations form label{flex-direction:column;gap:2px;font-size:12px;display:flex}.declarations form :is(input,select,textarea){width:100%;min-height:28px;font:inherit;color:inherit;border:1px solid var(--hair);background:var(--card);border-radius:4px;padding:4px 6px}.declarations form .links{align-items:center}.declarations form.empty{border:0}header>button.source-state{white-space:nowrap;border-radius:4px;align-items:center;gap:6px;padding:2px 8px}header>button.source-state.failing{color:var(--amber);background:var(--amber-ground);box-shadow:0 0 0 1px}.source-list{gap:12px;width:480px;max-width:calc(100vw - 16px);max-height:70vh;overflow:auto}.source-list h2{overflow-wrap:anywhere;font-size:13px}.source-list h2 small{font-weight:400}.source-list summary{cursor:pointer;color:var(--accent)}.source-list li{padding:2px 0;font-size:12px}.source-list .notice{margin:4px 0}.sql{border:1px solid var(--hair);border-radius:4px;max-height:340px;overflow:auto}.sql .cm-editor{font-size:12px}.sql .cm-editor.cm-focused{outline:2px solid var(--accent)}.platform{flex-direction:column}.welcome{border-bottom:1px solid var(--hair);flex-direction:column;align-items:center;gap:10px;padding:16px 16px 12px;display:flex}.welcome .search{width:100%}.regions{color:var(--quiet);flex-wrap:wrap;gap:12px;margin-left:12px;display:flex}.regions li:before{content:"";background:var(--line-up);border-radius:50%;width:7px;height:7px;margin-right:6px;display:inline-block}.regions .gap{color:var(--amber)}.regions .gap:before{background:var(--amber)}.first-steps{flex-direction:column;gap:16px;width:min(680px,100%);margin:auto;padding:24px 16px;display:flex;overflow:auto}.first-steps h1{font-size:18px}.command{border:1px solid var(--hair);background:var(--lane-a);border-radius:6px;align-items:center;gap:12px;margin-top:4px;padding:8px 12px;display:flex}.command code{flex:1;font-size:13px}.command button{color:var(--accent);white-space:nowrap;align-items:center;gap:6px;display:flex}.platform .columns{flex:1;min-height:0;display:flex}.changes{border-left:1px solid var(--hair);flex:none;width:320px;padding:12px 0 16px;overflow:auto}.changes h2{padding:0 16px;font-size:13px;font-weight:650}.changes h3{color:var(--quiet);margin:12px 0 4px;padding:0 16px;font-size:12px;font-weight:400}.changes section button{grid-template-columns:40px 14px minmax(0,1fr) auto;align-items:center;gap:8px;width:100%;padding:3px 16px;display:grid}.changes button:hover{background:var(--hover)}.changes time,.changes svg{color:var(--quiet)}.changes small{font-weight:400}.changes small.together{margin:0;display:block}.changes span{font-weight:550}.changes em{color:var(--changed);font-size:11px;font-style:normal}.changes em.added{color:var(--added)}.changes em.deleted{color:var(--gone)}.changes>p{padding:4px 16px}.changes .overview{margin-bottom:16px}.changes .overview .description{padding:4px 16px}.list{flex-direction:column;gap:12px;padding:0 16px 32px;overflow:auto}.list .toolbar{background:var(--ground);z-index:2;margin:0 -16px;position:sticky;top:0}.list h1{overflow-wrap:anywhere;margin-top:8px;font-size:18px}.list h1 span{margin-left:4px;font-weight:400}.list>*{flex:none}table{border-collapse:collapse;table-layout:fixed;width:100%;max-width:1100px}th:nth-child(2){width:14%}th:nth-child(3){width:36%}th:nth-child(4){width:72px}caption{text-align:start;padding:12px 0 4px;font-weight:650}th{text-align:start;color:var(--quiet);font-size:12px;font-weight:400}th,td{border-bottom:1px solid var(--hair);overflow-wrap:anywhere;padding:4px 12px 4px 0}td button{align-items:center;gap:6px;font-weight:550;display:inline-flex}td button:hover{color:var(--accent)}.number{text-align:end}:is(.affected,.reports) .fields{flex-wrap:wrap;gap:8px 16px;display:flex}:is(.affected,.reports) .fields label{align-items:center;gap:6px;display:flex}:is(.affected,.reports) .fields :is(select,input:not([type=checkbox])){height:28px;font:inherit;color:inherit;background:var(--card);border:1px solid var(--hair);border-radius:4px;padding:0 6px}:is(.affected,.reports) .fields input:not([type]){width:min(290px,55vw)}.affected table{max-width:none}.affected td{vertical-align:top}.affected td svg{flex:none}.affected td button{text-align:start}.affected h2{margin:12px 0 4px;font-size:13px}.backfill summary{cursor:pointer;font-weight:650}.backfill .fields{margin:8px 0}.backfill th:nth-child(2){width:20%}@media (width<=760px){.affected .number:not(.backfill *){display:none}header{gap:8px;padding:0 10px}header .quiet,.hint,.source-state span{display:none}.lineage,.platform .columns{flex-direction:column}.changes{border-left:0;border-top:1px solid var(--hair);width:auto;height:34%}.side{border-left:0;border-top:1px solid var(--hair);width:auto;max-width:none;height:42%}.side>[role=separator],.toggle span,.hops>span,.hops .all{display:none}.hops{padding-left:0}.hops button{padding:0 8px}.toolbar{gap:4px;padding:4px 8px}.zoom button:not(:last-child){display:none}.logo{gap:0;font-size:0}.toggle svg{display:block}table.stacking thead{display:none}table.stacking tr,table.stacking td{display:block}table.stacking td{border:0;padding:1px 0!important}table.stacking tr{border-bottom:1px solid var(--hair);padding:6px 0}header{flex-wrap:wrap;height:auto;padding-block:6px}header .search{flex:1 0 100%;order:1}}.declarations>.choices{justify-items:start;gap:8px;display:grid}.destinations{display:contents}.destinations summary{cursor:pointer;color:var(--quiet);padding:3px 0}`,`.card{background:var(--card);border:1px solid var(--line-plain);cursor:default;border-radius:5px;height:100%;font-size:12px;position:relative}.card small{font-size:12px}.card.selected{border-color:var(--accent);box-shadow:0 0 0 1px var(--accent)}.card.up{border-color:var(--line-up)}.card.down{border-color:var(--line-down)}.card.restricted,.card.dim{background:var(--lane-b)}.card:is(.restricted,.dim) .name,.lock+span{color:var(--quiet)}.card.added{border-color:var(--added);box-shadow:0 0 0 1px var(--added)}.card.gone{border-color:var(--gone);border-style:dashed}.card .head{grid-template-columns:15px minmax(0,1fr) auto;align-content:center;align-items:start;width:100%;padding:0 8px 0 12px;line-height:16px;display:grid}.card .head>svg:first-child{color:var(--quiet)}.card .head :is(.name,.quiet){white-space:pre;margin-left:6px}.card .name{align-items:baseline;font-size:13px;font-weight:650;display:flex}.card .near span{display:block}.card .name small{font-weight:400;line-height:1}.card .head .quiet{text-overflow:ellipsis;grid-area:2/2/3/4;overflow:hidden}.card .qualifier{color:var(--ink)}.card .marks{grid-area:1/3;align-items:center;gap:8px;height:16px;display:flex}.card .head:hover :is(.name,.distant),.card[data-kind=GROUP] .head>svg:first-child{color:var(--accent)}.card ul{border-top:1px solid var(--hair);padding:2px 0}.card li button{white-space:nowrap;align-items:center;gap:6px;width:100%;height:20px;padding:0 8px 0 12px;display:flex}.card li small{margin-left:auto}.card li button:hover,.card li .lit{background:var(--hover)}.card li .lit{font-weight:600}.card li .added{color:var(--added)}.card li .gone{color:var(--gone);text-decoration:line-through}.card li .changed,.card li .changed small{color:var(--changed)}.card li .more{color:var(--quiet)}.card li .copies{color:var(--accent)}.card:has(.copies):before{content:"";z-index:-1;border:inherit;border-radius:inherit;background:inherit;position:absolute;inset:4px -5px -5px 4px}.card .gear,.card .grow{background:var(--card);border:1px solid var(--hair);color:var(--quiet);place-items:center;display:grid;position:absolute}.card .gear{border-radius:50%;width:20px;height:20px;top:11px;left:-11px}.card .gear:hover,.card .grow:hover{color:var(--ground);background:var(--accent);border-color:var(--accent)}.card .grow{z-index:1;border-radius:9px;height:18px;padding:0 5px;line-height:16px;top:32px}.card .before{color:var(--up);right:calc(100% - 8px)}.card .after{color:var(--down);left:calc(100% - 8px)}.card .distant,.far .gear{display:none}.far .head:has(.distant)>:not(.distant){display:none}.far .card .head:has(.distant){padding:0 8px;display:block}.far .card .distant{white-space:pre;font-size:21px;font-weight:650;display:block}.far .card .grow{border-radius:14px;height:28px;padding:0 8px;font-size:18px}.outside{z-index:5;background:var(--accent);color:var(--ground);box-shadow:0 0 0 2px var(--ground);border-radius:12px;align-items:center;gap:4px;padding:2px 10px;font-size:12px;display:flex;position:absolute}.outside:is(.left,.right){top:50%}.outside.left{left:6px}.outside.right{right:6px}.outside.top{top:6px;right:12px}.outside.bottom{bottom:44px;right:12px}.card.faded:not(.selected){background:var(--lane-b);border:1px dashed var(--line-plain);box-shadow:none}.card.faded:not(.selected) .name,.card.faded:not(.selected) .head>svg,.card.faded:not(.selected) li button{color:var(--quiet)}.card .filter{white-space:nowrap;align-items:center;gap:6px;height:20px;padding:0 8px;display:flex}.card .filter input{background:var(--lane-b);border:0;border-radius:3px;flex:1;min-width:0;height:18px;padding:0 4px}.card ul.scrolling{scrollbar-width:thin;border:0;padding:0;overflow:hidden auto}.card ul.scrolling button{outline-offset:-2px}.card.possible{border-style:dashed}`,`:root{--red-ground:#fdf0f2}:root[data-theme=dark]{--red-ground:#36202a}.bad,.problem-mark{color:var(--red)}.problem-mark{background:var(--card);border-radius:50%;padding:1px;display:flex;position:absolute;top:-9px;right:-7px}.card:has(.problem-mark){background:var(--red-ground);box-shadow:inset 3px 0 var(--red)}.card:has(.problem-mark) li .lit{background:0 0}.problem{border-left:3px solid var(--red);background:var(--red-ground);overflow-wrap:anywhere;padding:6px 10px}.welcome .problem{max-width:1000px}.why,.settings form{gap:6px;display:flex}.why{flex-direction:column}.why .problem b{display:block}.why .link[aria-pressed=true]{font-weight:650}.pane .why li{overflow-wrap:anywhere;margin-bottom:8px}.pane .why li button{padding:0;font-weight:600}.why details li,.why .quiet,.runs{font-size:12px}.why summary,.settings summary{cursor:pointer;color:var(--accent)}.runs li{white-space:nowrap;gap:10px;display:flex}.runs li:has(.run-lineage){flex-wrap:wrap;row-gap:2px}.runs li>button{width:auto;font:inherit;color:var(--accent);padding:0}.run-lineage{border-left:2px solid var(--accent);white-space:normal;overflow-wrap:anywhere;flex-basis:100%;min-width:0;margin-bottom:6px;padding-left:8px}.runs .run-lineage dl{margin:0;display:block}.runs .run-lineage .notes li{white-space:normal}.run-lineage dt{margin-top:4px;font-weight:600}.run-lineage dd{margin:0}.run-lineage dd div div{margin-left:12px}.runs li span{text-overflow:ellipsis;overflow:hidden}.settings form{flex-wrap:wrap;align-items:center;margin-top:6px}.settings form :is(select,input:not([type=checkbox])){border:1px solid var(--hair);background:var(--card);border-radius:4px;max-width:140px;height:28px;padding:0 6px}.settings .rule{justify-content:space-between;gap:8px;display:flex}.pane .settings .rule button{white-space:nowrap;width:auto}.deadlines>*{max-width:1100px}.deadlines section{flex-direction:column;gap:12px;display:flex}.deadlines h2{font-size:15px}.deadlines .link{color:var(--accent)}.deadlines .states{max-height:36vh;overflow:auto}.deadlines .states button{overflow-wrap:anywhere;border-radius:4px;grid-template-columns:72px 24px minmax(0,1fr);gap:8px;width:100%;padding:6px 8px;display:grid}.deadlines .states button:is(:hover,[aria-pressed=true]){background:var(--hover)}.state.safe{color:var(--up)}.state:is(.at_risk,.missed){color:var(--red)}.deadlines :is(th,td){vertical-align:top;display:table-cell}.deadlines th:nth-child(2){width:45%}.deadlines th:nth-child(3){width:30%}.timeline{--names:min(300px, 45%)}.timeline .axis{height:22px;margin-left:var(--names);color:var(--quiet);font-size:11px;position:relative}.timeline .axis span{position:absolute;transform:translate(-50%)}.timeline .axis .due{color:var(--red);font-weight:650}.timeline li{grid-template-columns:var(--names) minmax(0, 1fr);border-top:1px solid var(--hair);overflow-wrap:anywhere;display:grid}.timeline li>:first-child{padding:4px 8px 4px 0}.timeline li button{font-weight:550;display:block}.timeline .track{position:relative}.timeline .track i{position:absolute}.timeline .bar{border:1px dashed var(--quiet);border-radius:3px;min-width:3px;height:14px;top:calc(50% - 7px)}.timeline .bar.done{background:var(--line-up);border:0}.timeline .bar.running{background:var(--added);border:0}.timeline .bar:is(.failed,.stale){border-color:var(--red);background:var(--red-ground)}.timeline .latest{background:var(--ink);width:8px;height:8px;margin-left:-4px;top:calc(50% - 4px);transform:rotate(45deg)}.timeline .track :is(.due,.now){border-left:2px solid var(--red);top:0;bottom:-1px}.timeline .track .now{border-left:1px dotted var(--ink)}.timeline p{margin-top:6px;font-size:12px}@media (width<=760px){.timeline .axis span:not(.due){display:none}}.dependents{flex-wrap:wrap;gap:0 10px;display:flex}.dependents a{text-decoration:underline}`,fO].join(`
`));var mO=import.meta.url.replace(/(\/assets)?\/[^/?#]*([?#].*)?$/,``),hO=matchMedia(`(prefers-color-scheme: dark)`),gO=class extends HTMLElement{static observedAttributes=ws;static{for(let e of ws)Object.defineProperty(this.prototype,e,{get(){return this.getAttribute(e)},set(t){t==null?this.removeAttribute(e):this.setAttribute(e,String(t))}})}#e=document.createElement(`div`);#t;#n;#r;#i=0;#a=!1;constructor(){super();let e=this.attachShadow({mode:`open`});e.adoptedStyleSheets=[pO],e.append(Object.assign(this.#e,{className:`frame`,lang:sn}))}get token(){return this.#n}set token(e){e!==this.#n&&(this.#n=e,this.#l(),this.#o())}connectedCallback(){for(let e of[...ws,`token`].filter(e=>Object.hasOwn(this,e))){let t=Reflect.get(this,e);Reflect.deleteProperty(this,e),Reflect.set(this,e,t)}hO.addEventListener(`change`,this.#o),this.#o()}disconnectedCallback(){hO.removeEventListener(`change`,this.#o),this.#o()}attributeChangedCallback(e,t,n){t!==n&&(e===`server`&&this.#l(),this.#o())}#o=()=>{this.#a||queueMicrotask(()=>this.#u()),this.#a=!0};#s=e=>this.dispatchEvent(new CustomEvent(`headwater-click`,{detail:e,bubbles:!0,composed:!0,cancelable:!0}));#c(e){let t=this.#n,n={url:`${e.replace(/\/$/,``)}/graphql`,headers:async()=>{let e=typeof t==`function`?await t():t;return e?{Authorization:`Bearer ${e}`}:{}},offline:z(`unreachable`,e,location.origin)};return{number:++this.#i,connection:n,queries:oi()}}#l(){this.#r?.queries.clear(),this.#r=void 0}#u(){if(this.#a=!1,!this.isConnected)return this.#t?.unmount(),this.#t=void 0,this.#l();let e=Object.fromEntries(ws.map(e=>[e,this.getAttribute(e)??``])),t=e.theme.toLowerCase();this.#e.dataset.theme=t===`dark`||t===`auto`&&hO.matches?`dark`:`light`;let n=Es(e);if(this.#t??=tn.createRoot(this.#e),n instanceof Error)return this.#t.render(g.jsx(ms,{error:n}));this.#r??=this.#c(e.server||mO),this.#t.render(g.jsx(y,{client:this.#r.queries,children:g.jsx(ni,{value:this.#r.connection,children:g.jsx(_s,{resetOn:n,children:g.jsx(ys,{children:g.jsx(uO,{subject:n,click:this.#s})})})})},this.#r.number))}};customElements.get(`headwater-lineage`)||customElements.define(`headwater-lineage`,gO);