var e=Object.create,t=Object.defineProperty,n=Object.getOwnPropertyDescriptor,r=Object.getOwnPropertyNames,i=Object.getPrototypeOf,a=Object.prototype.hasOwnProperty,o=(e,t)=>()=>(t||(e((t={exports:{}}).exports,t,t.exports),e=null),t.exports),s=(e,i,o,s)=>{if(i&&typeof i==`object`||typeof i==`function`)for(let c of r(i))!a.call(e,c)&&c!==o&&(s=n(i,c),t(e,c,{get:s&&s.get&&!s.configurable?s.get:()=>i[c],enumerable:!s||s.enumerable}));return e},c=(n,r,o)=>(o=n==null?{}:e(i(n)),s(r||!n||!n.__esModule||!a.call(n,`default`)?t(o,`default`,{value:n,enumerable:!0}):o,n)),l=o((e=>{var t=Symbol.for(`react.transitional.element`),n=Symbol.for(`react.portal`),r=Symbol.for(`react.fragment`),i=Symbol.for(`react.strict_mode`),a=Symbol.for(`react.profiler`),o=Symbol.for(`react.consumer`),s=Symbol.for(`react.context`),c=Symbol.for(`react.forward_ref`),l=Symbol.for(`react.suspense`),u=Symbol.for(`react.memo`),d=Symbol.for(`react.lazy`),f=Symbol.for(`react.activity`),p=Symbol.for(`react.view_transition`),m=Symbol.iterator,h={isMounted:function(){return!1},enqueueForceUpdate:function(){},enqueueReplaceState:function(){},enqueueSetState:function(){}},g=Object.assign,_={};function v(e,t,n){this.props=e,this.context=t,this.refs=_,this.updater=n||h}v.prototype.isReactComponent={},v.prototype.setState=function(e,t){if(typeof e!=`object`&&typeof e!=`function`&&e!=null)throw Error(`takes an object of state variables to update or a function which returns an object of state variables.`);this.updater.enqueueSetState(this,e,t,`setState`)},v.prototype.forceUpdate=function(e){this.updater.enqueueForceUpdate(this,e,`forceUpdate`)};function y(){}y.prototype=v.prototype;function b(e,t,n){this.props=e,this.context=t,this.refs=_,this.updater=n||h}var x=b.prototype=new y;x.constructor=b,g(x,v.prototype),x.isPureReactComponent=!0;var S=Array.isArray;function C(){}var w={H:null,A:null,T:null,S:null},T=Object.prototype.hasOwnProperty;function E(e,n,r){var i=r.ref;return{$$typeof:t,type:e,key:n,ref:i===void 0?null:i,props:r}}function D(e){return typeof e==`object`&&!!e&&e.$$typeof===t}var O=/\/+/g;function k(e,t){return typeof e==`object`&&e&&e.key!=null?function(e){var t={"=":`=0`,":":`=2`};return`$`+e.replace(/[=:]/g,function(e){return t[e]})}(``+e.key):t.toString(36)}function A(e){switch(e.status){case`fulfilled`:return e.value;case`rejected`:throw e.reason;default:switch(typeof e.status==`string`?e.then(C,C):(e.status=`pending`,e.then(function(t){e.status===`pending`&&(e.status=`fulfilled`,e.value=t)},function(t){e.status===`pending`&&(e.status=`rejected`,e.reason=t)})),e.status){case`fulfilled`:return e.value;case`rejected`:throw e.reason}}throw e}function j(e,r,i,a,o){var s=typeof e;(s===`undefined`||s===`boolean`)&&(e=null);var c=!1;if(e===null)c=!0;else switch(s){case`bigint`:case`string`:case`number`:c=!0;break;case`object`:switch(e.$$typeof){case t:case n:c=!0;break;case d:return c=e._init,j(c(e._payload),r,i,a,o)}}if(c)return o=o(e),c=a===``?`.`+k(e,0):a,S(o)?(i=``,c!=null&&(i=c.replace(O,`$&/`)+`/`),j(o,r,i,``,function(e){return e})):o!=null&&(D(o)&&(o=function(e,t){return E(e.type,t,e.props)}(o,i+(o.key==null||e&&e.key===o.key?``:(``+o.key).replace(O,`$&/`)+`/`)+c)),r.push(o)),1;c=0;var l=a===``?`.`:a+`:`;if(S(e))for(var u=0;u<e.length;u++)a=e[u],s=l+k(a,u),c+=j(a,r,i,s,o);else if(typeof(u=function(e){return typeof e!=`object`||!e?null:typeof(e=m&&e[m]||e[`@@iterator`])==`function`?e:null}(e))==`function`)for(e=u.call(e),u=0;!(a=e.next()).done;)a=a.value,s=l+k(a,u++),c+=j(a,r,i,s,o);else if(s===`object`){if(typeof e.then==`function`)return j(A(e),r,i,a,o);throw r=String(e),Error(`Objects are not valid as a React child (found: `+(r===`[object Object]`?`object with keys {`+Object.keys(e).join(`, `)+`}`:r)+`). If you meant to render a collection of children, use an array instead.`)}return c}function M(e,t,n){if(e==null)return e;var r=[],i=0;return j(e,r,``,``,function(e){return t.call(n,e,i++)}),r}function ee(e){if(e._status===-1){var t=(0,e._result)();t.then(function(n){(e._status===0||e._status===-1)&&(e._status=1,e._result=n,t.status===void 0&&(t.status=`fulfilled`,t.value=n))},function(n){(e._status===0||e._status===-1)&&(e._status=2,e._result=n,t.status===void 0&&(t.status=`rejected`,t.reason=n))}),e._status===-1&&(e._status=0,e._result=t)}if(e._status===1)return e._result.default;throw e._result}var N=typeof reportError==`function`?reportError:function(e){if(typeof window==`object`&&typeof window.ErrorEvent==`function`){var t=new window.ErrorEvent(`error`,{bubbles:!0,cancelable:!0,message:typeof e==`object`&&e&&typeof e.message==`string`?String(e.message):String(e),error:e});if(!window.dispatchEvent(t))return}else if(typeof process==`object`&&typeof process.emit==`function`){process.emit(`uncaughtException`,e);return}console.error(e)};function te(e){var t=w.T,n={};n.types=t===null?null:t.types,w.T=n;try{var r=e(),i=w.S;i!==null&&i(n,r),typeof r==`object`&&r&&typeof r.then==`function`&&r.then(C,N)}catch(e){N(e)}finally{t!==null&&n.types!==null&&(t.types=n.types),w.T=t}}function ne(e){var t=w.T;if(t!==null){var n=t.types;n===null?t.types=[e]:n.indexOf(e)===-1&&n.push(e)}else te(ne.bind(null,e))}var P={map:M,forEach:function(e,t,n){M(e,function(){t.apply(this,arguments)},n)},count:function(e){var t=0;return M(e,function(){t++}),t},toArray:function(e){return M(e,function(e){return e})||[]},only:function(e){if(!D(e))throw Error(`React.Children.only expected to receive a single React element child.`);return e}};e.Activity=f,e.Children=P,e.Component=v,e.Fragment=r,e.Profiler=a,e.PureComponent=b,e.StrictMode=i,e.Suspense=l,e.ViewTransition=p,e.__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE=w,e.__COMPILER_RUNTIME={__proto__:null,c:function(e){return w.H.useMemoCache(e)}},e.addTransitionType=ne,e.cache=function(e){return function(){return e.apply(null,arguments)}},e.cacheSignal=function(){return null},e.cloneElement=function(e,t,n){if(e==null)throw Error(`The argument must be a React element, but you passed `+e+`.`);var r=g({},e.props),i=e.key;if(t!=null)for(a in t.key!==void 0&&(i=``+t.key),t)!T.call(t,a)||a===`key`||a===`__self`||a===`__source`||a===`ref`&&t.ref===void 0||(r[a]=t[a]);var a=arguments.length-2;if(a===1)r.children=n;else if(1<a){for(var o=Array(a),s=0;s<a;s++)o[s]=arguments[s+2];r.children=o}return E(e.type,i,r)},e.createContext=function(e){return e={$$typeof:s,_currentValue:e,_currentValue2:e,_threadCount:0,Provider:null,Consumer:null},e.Provider=e,e.Consumer={$$typeof:o,_context:e},e},e.createElement=function(e,t,n){var r,i={},a=null;if(t!=null)for(r in t.key!==void 0&&(a=``+t.key),t)T.call(t,r)&&r!==`key`&&r!==`__self`&&r!==`__source`&&(i[r]=t[r]);var o=arguments.length-2;if(o===1)i.children=n;else if(1<o){for(var s=Array(o),c=0;c<o;c++)s[c]=arguments[c+2];i.children=s}if(e&&e.defaultProps)for(r in o=e.defaultProps)i[r]===void 0&&(i[r]=o[r]);return E(e,a,i)},e.createRef=function(){return{current:null}},e.forwardRef=function(e){return{$$typeof:c,render:e}},e.isValidElement=D,e.lazy=function(e){return{$$typeof:d,_payload:{_status:-1,_result:e},_init:ee}},e.memo=function(e,t){return{$$typeof:u,type:e,compare:t===void 0?null:t}},e.startTransition=te,e.unstable_useCacheRefresh=function(){return w.H.useCacheRefresh()},e.use=function(e){return w.H.use(e)},e.useActionState=function(e,t,n){return w.H.useActionState(e,t,n)},e.useCallback=function(e,t){return w.H.useCallback(e,t)},e.useContext=function(e){return w.H.useContext(e)},e.useDebugValue=function(){},e.useDeferredValue=function(e,t){return w.H.useDeferredValue(e,t)},e.useEffect=function(e,t){return w.H.useEffect(e,t)},e.useEffectEvent=function(e){return w.H.useEffectEvent(e)},e.useId=function(){return w.H.useId()},e.useImperativeHandle=function(e,t,n){return w.H.useImperativeHandle(e,t,n)},e.useInsertionEffect=function(e,t){return w.H.useInsertionEffect(e,t)},e.useLayoutEffect=function(e,t){return w.H.useLayoutEffect(e,t)},e.useMemo=function(e,t){return w.H.useMemo(e,t)},e.useOptimistic=function(e,t){return w.H.useOptimistic(e,t)},e.useReducer=function(e,t,n){return w.H.useReducer(e,t,n)},e.useRef=function(e){return w.H.useRef(e)},e.useState=function(e){return w.H.useState(e)},e.useSyncExternalStore=function(e,t,n){return w.H.useSyncExternalStore(e,t,n)},e.useTransition=function(){return w.H.useTransition()},e.version=`19.3.1`})),u=o(((e,t)=>{t.exports=l()})),d=c(u(),1),f=c(u()),p=d.createContext(!1),m=()=>d.useContext(p);p.Provider;var h=o((e=>{var t=Symbol.for(`react.transitional.element`);function n(e,n,r){var i=null;if(r!==void 0&&(i=``+r),n.key!==void 0&&(i=``+n.key),`key`in n)for(var a in r={},n)a!==`key`&&(r[a]=n[a]);else r=n;return n=r.ref,{$$typeof:t,type:e,key:i,ref:n===void 0?null:n,props:r}}e.Fragment=Symbol.for(`react.fragment`),e.jsx=n,e.jsxs=n})),g=o(((e,t)=>{t.exports=h()}))(),_=d.createContext(void 0),v=e=>{let t=d.useContext(_);if(e)return e;if(!t)throw Error(`No QueryClient set, use QueryClientProvider to set one`);return t},y=({client:e,children:t})=>(d.useEffect(()=>(e.mount(),()=>{e.unmount()}),[e]),g.jsx(_.Provider,{value:e,children:t})),b=d.createContext(function(){let e=!1;return{clearReset:()=>{e=!1},reset:()=>{e=!0},isReset:()=>e}}()),x=()=>d.useContext(b),S=class{constructor(){this.listeners=new Set,this.subscribe=this.subscribe.bind(this)}subscribe(e){return this.listeners.add(e),this.onSubscribe(),()=>{this.listeners.delete(e),this.onUnsubscribe()}}hasListeners(){return this.listeners.size>0}onSubscribe(){}onUnsubscribe(){}},C=new class extends S{#e;#t;#n;constructor(){super(),this.#n=e=>{if(typeof window<`u`&&window.addEventListener){let t=()=>e();return window.addEventListener(`visibilitychange`,t,!1),()=>{window.removeEventListener(`visibilitychange`,t)}}}}onSubscribe(){this.#t||this.setEventListener(this.#n)}onUnsubscribe(){this.hasListeners()||(this.#t?.(),this.#t=void 0)}setEventListener(e){this.#n=e,this.#t?.(),this.#t=e(e=>{typeof e==`boolean`?this.setFocused(e):this.onFocus()})}setFocused(e){this.#e!==e&&(this.#e=e,this.onFocus())}onFocus(){let e=this.isFocused();this.listeners.forEach(t=>{t(e)})}isFocused(){return typeof this.#e==`boolean`?this.#e:globalThis.document?.visibilityState!==`hidden`}},w={setTimeout:(e,t)=>setTimeout(e,t),clearTimeout:e=>clearTimeout(e),setInterval:(e,t)=>setInterval(e,t),clearInterval:e=>clearInterval(e)},T=new class{#e=w;setTimeoutProvider(e){this.#e=e}setTimeout(e,t){return this.#e.setTimeout(e,t)}clearTimeout(e){this.#e.clearTimeout(e)}setInterval(e,t){return this.#e.setInterval(e,t)}clearInterval(e){this.#e.clearInterval(e)}},E=typeof window>`u`||`Deno`in globalThis;function D(){}function O(e,t){return typeof e==`function`?e(t):e}function k(e){return typeof e==`number`&&e>=0&&e!==1/0}function A(e,t){return Math.max(e+(t||0)-Date.now(),0)}function j(e,t){return typeof e==`function`?e(t):e}function M(e,t){let{type:n=`all`,exact:r,fetchStatus:i,predicate:a,queryKey:o,stale:s}=e;if(o){if(r){if(t.queryHash!==N(o,t.options))return!1}else if(!ne(t.queryKey,o))return!1}if(n!==`all`){let e=t.isActive();if(n===`active`&&!e||n===`inactive`&&e)return!1}return!(typeof s==`boolean`&&t.isStale()!==s||i&&i!==t.state.fetchStatus||a&&!a(t))}function ee(e,t){let{exact:n,status:r,predicate:i,mutationKey:a}=e;if(a){if(!t.options.mutationKey)return!1;if(n){if(te(t.options.mutationKey)!==te(a))return!1}else if(!ne(t.options.mutationKey,a))return!1}return!(r&&t.state.status!==r||i&&!i(t))}function N(e,t){return(t?.queryKeyHashFn||te)(e)}function te(e){return JSON.stringify(e,(e,t)=>ae(t)?Object.keys(t).sort().reduce((e,n)=>(e[n]=t[n],e),{}):t)}function ne(e,t){if(e===t)return!0;if(typeof e!=typeof t)return!1;if(e&&t&&typeof e==`object`&&typeof t==`object`){if(Array.isArray(e)!==Array.isArray(t))return!1;if(Array.isArray(e)&&Array.isArray(t)){if(t.length>e.length)return!1;for(let n=0;n<t.length;n++)if(!ne(e[n],t[n]))return!1;return!0}let n=Object.keys(t);for(let r of n)if(!ne(e[r],t[r]))return!1;return!0}return!1}var P=Object.prototype.hasOwnProperty;function re(e,t,n=0){if(e===t)return e;if(n>500)return t;let r=F(e)&&F(t);if(!r&&!(ae(e)&&ae(t)))return t;let i=(r?e:Object.keys(e)).length,a=r?t:Object.keys(t),o=a.length,s=r?Array(o):{},c=0;for(let l=0;l<o;l++){let o=r?l:a[l],u=e[o],d=t[o];if(u===d){s[o]=u,(r?l<i:P.call(e,o))&&c++;continue}if(u===null||d===null||typeof u!=`object`||typeof d!=`object`){s[o]=d;continue}let f=re(u,d,n+1);s[o]=f,f===u&&c++}return i===o&&c===i?e:s}function ie(e,t){if(!t||Object.keys(e).length!==Object.keys(t).length)return!1;for(let n of Object.keys(e))if(!P.call(t,n)||e[n]!==t[n])return!1;return!0}function F(e){return Array.isArray(e)&&e.length===Object.keys(e).length}function ae(e){if(!oe(e))return!1;let t=Object.getPrototypeOf(e),n=t?.constructor;if(n===void 0)return!0;if(typeof n!=`function`)return!1;let r=n.prototype;return!(!oe(r)||!r.hasOwnProperty(`isPrototypeOf`)||t!==Object.prototype)}function oe(e){return Object.prototype.toString.call(e)===`[object Object]`}function se(e,t,n){return typeof n.structuralSharing==`function`?n.structuralSharing(e,t):n.structuralSharing===!1?t:re(e,t)}function ce(e){return e}function le(e,t,n,r){let i=r?[t,...e]:[...e,t];return n&&i.length>n?r?i.slice(0,n):i.slice(-n):i}var ue=Symbol();function de(e,t){return!e.queryFn&&t?.initialPromise?()=>t.initialPromise:!e.queryFn||e.queryFn===ue?()=>Promise.reject(Error(`Missing queryFn: '${e.queryHash}'`)):e.queryFn}function I(e,t){return typeof e==`function`?e(...t):!!e}var L=Symbol();function fe(e,t,n,r){let i=!1,a;return Object.defineProperties(e,{[L]:{value:r},signal:{enumerable:!0,get:()=>(a??=t(),i||(i=!0,a.aborted?n():a.addEventListener(`abort`,n,{once:!0})),a)}}),e}var pe=()=>E,me=()=>pe();function he(e){return{onFetch:(t,n)=>{let r=t.options,i=t.fetchOptions?.meta?.fetchMore?.direction,a=t.state.data?.pages||[],o=t.state.data?.pageParams||[],s={pages:[],pageParams:[]},c=0,l=async()=>{let n=!1,l=t,u=e=>{fe(e,()=>t.signal,()=>n=!0,l[L])},d=de(t.options,t.fetchOptions),f=async(e,r,i)=>{if(n)return Promise.reject(t.signal.reason);if(r==null&&e.pages.length)return Promise.resolve(e);let a=(()=>{let e={client:t.client,queryKey:t.queryKey,pageParam:r,direction:i?`backward`:`forward`,meta:t.options.meta};return u(e),e})(),o=await d(a),{maxPages:s}=t.options;return{pages:le(e.pages,o,s,i),pageParams:le(e.pageParams,r,s,i)}};if(i&&a.length){let e=i===`backward`,t=e?_e:ge,n={pages:a,pageParams:o};s=await f(n,t(r,n),e)}else{let t=e??a.length;do{let e=c===0?o[0]===void 0?r.initialPageParam:o[0]:ge(r,s);if(c>0&&e==null)break;s=await f(s,e),c++}while(c<t)}return s};t.fetchFn=t.options.persister?()=>t.options.persister?.(l,{client:t.client,queryKey:t.queryKey,meta:t.options.meta,signal:t.signal},n):l}}}function ge(e,{pages:t,pageParams:n}){let r=t.length-1;return t.length>0?e.getNextPageParam(t[r],t,n[r],n):void 0}function _e(e,{pages:t,pageParams:n}){return t.length>0?e.getPreviousPageParam?.(t[0],t,n[0],n):void 0}var ve=function(e){setTimeout(e,0)},ye=function(){let e=[],t=0,n=e=>{e()},r=e=>{e()},i=ve,a=r=>{t?e.push(r):i(()=>{n(r)})},o=()=>{let t=e;e=[],t.length&&i(()=>{r(()=>{t.forEach(e=>{n(e)})})})};return{batch:e=>{let n;t++;try{n=e()}finally{--t||o()}return n},batchCalls:e=>(...t)=>{a(()=>{e(...t)})},schedule:a,setNotifyFunction:e=>{n=e},setBatchNotifyFunction:e=>{r=e},setScheduler:e=>{i=e}}}(),be=class{#e;destroy(){this.clearGcTimeout()}scheduleGc(){this.clearGcTimeout(),k(this.gcTime)&&(this.#e=T.setTimeout(()=>{this.optionalRemove()},this.gcTime))}updateGcTime(e){this.gcTime=Math.max(this.gcTime||0,e??(me()?1/0:3e5))}clearGcTimeout(){this.#e!==void 0&&(T.clearTimeout(this.#e),this.#e=void 0)}},xe=new class extends S{#e=!0;#t;#n;constructor(){super(),this.#n=e=>{if(typeof window<`u`&&window.addEventListener){let t=()=>e(!0),n=()=>e(!1);return window.addEventListener(`online`,t,!1),window.addEventListener(`offline`,n,!1),()=>{window.removeEventListener(`online`,t),window.removeEventListener(`offline`,n)}}}}onSubscribe(){this.#t||this.setEventListener(this.#n)}onUnsubscribe(){this.hasListeners()||(this.#t?.(),this.#t=void 0)}setEventListener(e){this.#n=e,this.#t?.(),this.#t=e(this.setOnline.bind(this))}setOnline(e){this.#e!==e&&(this.#e=e,this.listeners.forEach(t=>{t(e)}))}isOnline(){return this.#e}};function Se(e){return Math.min(1e3*2**e,3e4)}function Ce(e){return(e??`online`)!==`online`||xe.isOnline()}var we=class extends Error{constructor(e){super(`CancelledError`),this.revert=e?.revert,this.silent=e?.silent}};function Te(e){let t=!1,n=0,r,i=`pending`,a,o,s=new Promise((e,t)=>{a=e,o=t});s.catch(D);let c=()=>i!==`pending`,l=t=>{if(!c()){let n=new we(t);h(n),e.onCancel?.(n)}},u=()=>{t=!0},d=()=>{t=!1},f=()=>C.isFocused()&&(e.networkMode===`always`||xe.isOnline())&&e.canRun(),p=()=>Ce(e.networkMode)&&e.canRun(),m=e=>{c()||(r?.(),i=`resolved`,a(e))},h=e=>{c()||(r?.(),i=`rejected`,o(e))},g=t=>new Promise(n=>{r=e=>{(c()||t())&&n(e)},e.onPause?.()}).then(()=>{r=void 0,c()||e.onContinue?.()}),_=()=>{if(c())return;let r,i=n===0?e.initialPromise:void 0;try{r=i??e.fn()}catch(e){r=Promise.reject(e)}Promise.resolve(r).then(m).catch(r=>{if(c())return;let i=e.retry??(me()?0:3),a=e.retryDelay??Se,o=typeof a==`function`?a(n,r):a,s=i===!0||typeof i==`number`&&n<i||typeof i==`function`&&i(n,r);t||!s?h(r):(n++,e.onFail?.(n,r),function(e){return new Promise(t=>{T.setTimeout(t,e)})}(o).then(()=>c()||f()?void 0:g(f)).then(()=>{t?h(r):_()}))})};return{promise:s,status:()=>i,cancel:l,continue:()=>(r?.(),s),cancelRetry:u,continueRetry:d,canStart:p,start:()=>(p()?_():g(p).then(_),s)}}var Ee=class extends be{#e;#t;#n;#r;#i;#a;#o;#s;#c;constructor(e){super(),this.#c=!1,this.#s=e.defaultOptions,this.setOptions(e.options),this.observers=[],this.#i=e.client,this.#r=this.#i.getQueryCache(),this.queryKey=e.queryKey,this.queryHash=e.queryHash,this.#t=nt(this.options),this.state=e.state??this.#t,this.scheduleGc()}get meta(){return this.options.meta}get queryType(){return this.#e}get promise(){return this.#a?.promise}setOptions(e){if(this.options={...this.#s,...e},e?._type&&(this.#e=e._type),this.updateGcTime(this.options.gcTime),this.state&&this.state.data===void 0){let e=nt(this.options);e.data!==void 0&&(this.setState(tt(e.data,e.dataUpdatedAt)),this.#t=e)}}optionalRemove(){!this.observers.length&&this.state.fetchStatus===`idle`&&this.#r.remove(this)}setData(e,t){let n=se(this.state.data,e,this.options);return this.#u({data:n,type:`success`,dataUpdatedAt:t?.updatedAt,manual:t?.manual}),n}setState(e){this.#u({type:`setState`,state:e})}cancel(e){let t=this.#a?.promise;return this.#a?.cancel(e),t?t.then(D).catch(D):Promise.resolve()}destroy(){this.cancel({silent:!0}),super.destroy()}get resetState(){return this.#t}reset(){this.destroy(),this.setState(this.resetState)}isActive(){return this.observers.some(e=>j(e.options.enabled,this)!==!1)}isDisabled(){return this.getObserversCount()>0?!this.isActive():this.options.queryFn===ue||!this.isFetched()}isFetched(){return this.state.dataUpdateCount+this.state.errorUpdateCount>0}isStatic(){return this.state.data!==void 0&&this.getObserversCount()>0&&this.observers.some(e=>j(e.options.staleTime,this)===`static`)}isStale(){return this.getObserversCount()>0?this.observers.some(e=>e.getCurrentResult().isStale):this.state.data===void 0||this.state.isInvalidated}isStaleByTime(e=0){return this.state.data===void 0?!0:e===`static`?!1:this.state.isInvalidated?!0:!A(this.state.dataUpdatedAt,e)}onFocus(){this.observers.find(e=>e.shouldFetchOnWindowFocus())?.refetch({cancelRefetch:!1}),this.#a?.continue()}onOnline(){this.observers.find(e=>e.shouldFetchOnReconnect())?.refetch({cancelRefetch:!1}),this.#a?.continue()}addObserver(e){this.observers.includes(e)||(this.observers.push(e),this.clearGcTimeout(),this.#r.notify({type:`observerAdded`,query:this,observer:e}))}removeObserver(e){let t=this.observers.indexOf(e);t!==-1&&(this.observers.splice(t,1),this.observers.length||(this.#a&&(this.#c||this.state.fetchStatus===`paused`&&this.state.status===`pending`?this.#a.cancel({revert:!0}):this.#a.cancelRetry()),this.#l()),this.#r.notify({type:`observerRemoved`,query:this,observer:e}))}getObserversCount(){return this.observers.length}invalidate(){this.state.isInvalidated||this.#u({type:`invalidate`})}async fetch(e,t){if(this.state.fetchStatus!==`idle`&&this.#a?.status()!==`rejected`){if(this.state.data!==void 0&&t?.cancelRefetch)this.cancel({silent:!0});else if(this.#a&&this.#o)return this.#a.continueRetry(),this.#o}if(e&&this.setOptions(e),!this.options.queryFn){let e=this.observers.find(e=>e.options.queryFn);e&&this.setOptions(e.options)}let n=new AbortController,r=e=>{Object.defineProperties(e,{[L]:{value:n.signal,enumerable:!0},signal:{enumerable:!0,get:()=>(this.#c=!0,n.signal)}})},i=()=>{let e=de(this.options,t),n=(()=>{let e={client:this.#i,queryKey:this.queryKey,meta:this.meta};return r(e),e})();return this.#c=!1,this.options.persister?this.options.persister(e,n,this):e(n)},a=(()=>{let e={fetchOptions:t,options:this.options,queryKey:this.queryKey,client:this.#i,state:this.state,fetchFn:i};return r(e),e})();(this.#e===`infinite`?he(this.options.pages):this.options.behavior)?.onFetch(a,this),this.#n=this.state,(this.state.fetchStatus===`idle`||this.state.fetchMeta!==a.fetchOptions?.meta)&&this.#u({type:`fetch`,meta:a.fetchOptions?.meta});let o=this.#a=Te({initialPromise:t?.initialPromise,fn:a.fetchFn,onCancel:e=>{e instanceof we&&e.revert&&this.setState({...this.#n,fetchStatus:`idle`}),n.abort()},onFail:(e,t)=>{this.#u({type:`failed`,failureCount:e,error:t})},onPause:()=>{this.#u({type:`pause`})},onContinue:()=>{this.#u({type:`continue`})},retry:a.options.retry,retryDelay:a.options.retryDelay,networkMode:a.options.networkMode,canRun:()=>!0}),s=(async()=>{try{let e=await o.promise;if(e===void 0)throw Error(`${this.queryHash} data is undefined`);return this.setData(e),this.#r.config.onSuccess?.(e,this),this.#r.config.onSettled?.(e,this.state.error,this),e}catch(e){if(e instanceof we){if(e.silent){if(this.#a!==o&&this.#o)return this.#o;throw e}if(e.revert){if(this.state.data===void 0)throw e;return this.state.data}}throw this.#u({type:`error`,error:e}),this.#r.config.onError?.(e,this),this.#r.config.onSettled?.(this.state.data,e,this),e}finally{this.#a===o&&(this.#a=void 0,this.#o=void 0),this.#l()}})();return this.#o=s,o.start(),s}#l(){this.#r.get(this.queryHash)===this&&this.scheduleGc()}#u(e){let t=t=>{switch(e.type){case`failed`:return{...t,fetchFailureCount:e.failureCount,fetchFailureReason:e.error};case`pause`:return{...t,fetchStatus:`paused`};case`continue`:return{...t,fetchStatus:`fetching`};case`fetch`:return{...t,...et(t.data,this.options),fetchMeta:e.meta??null};case`success`:{let n={...t,...tt(e.data,e.dataUpdatedAt),dataUpdateCount:t.dataUpdateCount+1,...!e.manual&&{fetchStatus:`idle`,fetchFailureCount:0,fetchFailureReason:null}};return this.#n=e.manual?n:void 0,n}case`error`:{let n=e.error;return{...t,error:n,errorUpdateCount:t.errorUpdateCount+1,errorUpdatedAt:Date.now(),fetchFailureCount:t.fetchFailureCount+1,fetchFailureReason:n,fetchStatus:`idle`,status:`error`,isInvalidated:!0}}case`invalidate`:return{...t,isInvalidated:!0};case`setState`:return{...t,...e.state}}};this.state=t(this.state),ye.batch(()=>{this.observers.slice().forEach(e=>{e.onQueryUpdate()}),this.#r.notify({query:this,type:`updated`,action:e})})}};function et(e,t){return{fetchFailureCount:0,fetchFailureReason:null,fetchStatus:Ce(t.networkMode)?`fetching`:`paused`,...e===void 0&&{error:null,status:`pending`}}}function tt(e,t){return{data:e,dataUpdatedAt:t??Date.now(),error:null,isInvalidated:!1,status:`success`}}function nt(e){let t=typeof e.initialData==`function`?e.initialData():e.initialData,n=t!==void 0,r=n?typeof e.initialDataUpdatedAt==`function`?e.initialDataUpdatedAt():e.initialDataUpdatedAt:0;return{data:t,dataUpdateCount:0,dataUpdatedAt:n?r??Date.now():0,error:null,errorUpdateCount:0,errorUpdatedAt:0,fetchFailureCount:0,fetchFailureReason:null,fetchMeta:null,isInvalidated:!1,status:n?`success`:`pending`,fetchStatus:`idle`}}var rt=class extends S{#e;#t=void 0;#n=void 0;#r=void 0;#i;#a;#o;#s;#c;#l;#u;#d;#f;#p=new Set;constructor(e,t){super(),this.options=t,this.#e=e,this.#a=null,this.bindMethods(),this.setOptions(t)}bindMethods(){this.refetch=this.refetch.bind(this)}onSubscribe(){this.listeners.size===1&&(this.#t.addObserver(this),it(this.#t,this.options)?this.#m():this.updateResult(),this.#y())}onUnsubscribe(){this.hasListeners()||this.destroy()}shouldFetchOnReconnect(){return at(this.#t,this.options,this.options.refetchOnReconnect)}shouldFetchOnWindowFocus(){return at(this.#t,this.options,this.options.refetchOnWindowFocus)}destroy(){this.listeners=new Set,this.#b(),this.#x(),this.#t.removeObserver(this)}setOptions(e){let t=this.options,n=this.#t;if(this.options=this.#e.defaultQueryOptions(e),this.options.enabled!==void 0&&typeof this.options.enabled!=`boolean`&&typeof this.options.enabled!=`function`&&typeof j(this.options.enabled,this.#t)!=`boolean`)throw Error(`Expected enabled to be a boolean or a callback that returns a boolean`);this.#S(),this.#t.setOptions(this.options),t._defaulted&&!ie(this.options,t)&&this.#e.getQueryCache().notify({type:`observerOptionsUpdated`,query:this.#t,observer:this});let r=this.hasListeners();r&&ot(this.#t,n,this.options,t)&&this.#m(),this.updateResult(),r&&(this.#t!==n||j(this.options.enabled,this.#t)!==j(t.enabled,this.#t)||j(this.options.staleTime,this.#t)!==j(t.staleTime,this.#t))&&this.#g();let i=this.#_();r&&(this.#t!==n||j(this.options.enabled,this.#t)!==j(t.enabled,this.#t)||i!==this.#f)&&this.#v(i)}getOptimisticResult(e){let t=this.#e.getQueryCache().build(this.#e,e),n=this.createResult(t,e);return ie(this.getCurrentResult(),n)||(this.#r=n,this.#i=e),n}getCurrentResult(){return this.#r}trackResult(e,t){return new Proxy(e,{get:(e,n)=>(this.trackProp(n),t?.(n),Reflect.get(e,n))})}trackProp(e){this.#p.add(e)}getCurrentQuery(){return this.#t}refetch({...e}={}){return this.fetch({...e})}fetchOptimistic(e){let t=this.#e.defaultQueryOptions(e),n=this.#e.getQueryCache().build(this.#e,t),r=()=>{},i,a=new Promise(e=>{i=e,r=this.#e.getQueryCache().subscribe(i=>{i.type===`updated`&&i.query.queryHash===n.queryHash&&n.state.data!==void 0&&(r(),e(this.createResult(n,t)))})});return Promise.race([n.fetch(t).then(()=>{let e=this.createResult(n,t);return i?.(e),e}).finally(()=>{r()}),a])}fetch(e){return this.#m({...e,cancelRefetch:e.cancelRefetch??!0}).then(()=>(this.updateResult(),this.#r))}#m(e){this.#S();let t=this.#t.fetch(this.options,e);return e?.throwOnError||(t=t.catch(D)),t}#h(e){return!me()&&j(this.options.enabled,this.#t)!==!1&&k(e)}#g(){this.#b();let e=j(this.options.staleTime,this.#t);if(this.#r.isStale||!this.#h(e))return;let t=A(this.#r.dataUpdatedAt,e)+1;this.#u=T.setTimeout(()=>{this.#r.isStale||this.updateResult()},t)}#_(){return j(this.options.refetchInterval,this.#t)??!1}#v(e){this.#x(),this.#f=e,this.#f!==0&&this.#h(this.#f)&&(this.#d=T.setInterval(()=>{(this.options.refetchIntervalInBackground||C.isFocused())&&this.#m()},this.#f))}#y(){this.#g(),this.#v(this.#_())}#b(){this.#u!==void 0&&(T.clearTimeout(this.#u),this.#u=void 0)}#x(){this.#d!==void 0&&(T.clearInterval(this.#d),this.#d=void 0)}createResult(e,t){let n=this.#t,r=this.options,i=this.#r,a=this.#i,o=e===n?this.#n:e.state,{state:s}=e,c={...s},l=!1,u;if(t._optimisticResults){let i=this.hasListeners(),a=!i&&it(e,t),o=i&&ot(e,n,t,r);(a||o)&&(c={...c,...et(s.data,e.options)}),t._optimisticResults===`isRestoring`&&(c.fetchStatus=`idle`)}let{error:d,errorUpdatedAt:f,status:p}=c;u=c.data;let m=!1;if(t.placeholderData!==void 0&&u===void 0&&p===`pending`){let e,n=i?.isPlaceholderData&&t.placeholderData===a?.placeholderData;n?(e=i.data,m=!0):e=typeof t.placeholderData==`function`?t.placeholderData(this.#l?.state.data,this.#l):t.placeholderData,(n||e!==void 0)&&(p=`success`,u=se(t.select&&!m?this.#s:i?.data,e,t),l=!0)}if(t.select&&u!==void 0&&!m){if(u===this.#s&&t.select===this.#o)u=this.#c;else try{this.#o=t.select,this.#s=u,u=t.select(u),u=se(i?.data,u,t),this.#c=u,this.#a=null}catch(e){this.#a=e}}else u===void 0&&(this.#s=void 0,this.#a=null);this.#a&&(d=this.#a,u=this.#c,f=i?.error===d?i.errorUpdatedAt:Date.now(),p=`error`,l=!1);let h=c.fetchStatus===`fetching`,g=p===`pending`,_=p===`error`,v=g&&h,y=u!==void 0;return{status:p,fetchStatus:c.fetchStatus,isPending:g,isSuccess:p===`success`,isError:_,isInitialLoading:v,isLoading:v,data:u,dataUpdatedAt:c.dataUpdatedAt,error:d,errorUpdatedAt:f,failureCount:c.fetchFailureCount,failureReason:c.fetchFailureReason,errorUpdateCount:c.errorUpdateCount,isFetched:e.isFetched(),isFetchedAfterMount:c.dataUpdateCount>o.dataUpdateCount||c.errorUpdateCount>o.errorUpdateCount,isFetching:h,isRefetching:h&&!g,isLoadingError:_&&!y,isPaused:c.fetchStatus===`paused`,isPlaceholderData:l,isRefetchError:_&&y,isStale:st(e,t),refetch:this.refetch,isEnabled:j(t.enabled,e)!==!1}}updateResult(){let e=this.#r,t=this.createResult(this.#t,this.options);if(this.#i=this.options,this.#t.state.data!==void 0&&(this.#l=this.#t),ie(t,e))return;this.#r=t;let n=(()=>{if(!e)return!0;let{notifyOnChangeProps:t}=this.options,n=typeof t==`function`?t():t;if(n===`all`||!n&&!this.#p.size||this.options.throwOnError&&this.#r.error!==e.error)return!0;for(let t of n??this.#p)if(this.#r[t]!==e[t])return!0;return!1})();ye.batch(()=>{n&&this.listeners.forEach(e=>{e(this.#r)}),this.#e.getQueryCache().notify({query:this.#t,type:`observerResultsUpdated`})})}#S(){let e=this.#e.getQueryCache().build(this.#e,this.options);if(e===this.#t)return;let t=this.#t;this.#t=e,this.#n=e.state,this.hasListeners()&&(t?.removeObserver(this),e.addObserver(this))}onQueryUpdate(){this.updateResult(),this.hasListeners()&&this.#y()}};function it(e,t){return function(e,t){return j(t.enabled,e)!==!1&&e.state.data===void 0&&(e.state.status!==`error`||j(t.retryOnMount,e)!==!1)}(e,t)||e.state.data!==void 0&&at(e,t,t.refetchOnMount)}function at(e,t,n){if(j(t.enabled,e)!==!1&&j(t.staleTime,e)!==`static`){let r=j(n,e);return r===`always`||r!==!1&&st(e,t)}return!1}function ot(e,t,n,r){return(e!==t||j(r.enabled,e)===!1)&&(!n.suspense||e.state.status!==`error`)&&st(e,n)}function st(e,t){return j(t.enabled,e)!==!1&&e.isStaleByTime(j(t.staleTime,e))}var ct=class extends be{#e;#t;#n;#r;constructor(e){super(),this.#e=e.client,this.mutationId=e.mutationId,this.#n=e.mutationCache,this.#t=[],this.state=e.state||lt(),this.setOptions(e.options),this.scheduleGc()}setOptions(e){this.options=e,this.updateGcTime(this.options.gcTime)}get meta(){return this.options.meta}addObserver(e){this.#t.includes(e)||(this.#t.push(e),this.clearGcTimeout(),this.#n.notify({type:`observerAdded`,mutation:this,observer:e}))}removeObserver(e){this.#t=this.#t.filter(t=>t!==e),this.#n.has(this)&&this.scheduleGc(),this.#n.notify({type:`observerRemoved`,mutation:this,observer:e})}optionalRemove(){this.#t.length||(this.state.status===`pending`?this.scheduleGc():this.#n.remove(this))}continue(){return this.#r?.continue()??(this.state.status===`pending`?this.execute(this.state.variables):Promise.resolve())}async execute(e){let t=()=>{this.#i({type:`continue`})},n={client:this.#e,meta:this.options.meta,mutationKey:this.options.mutationKey},r=this.#r=Te({fn:()=>this.options.mutationFn?this.options.mutationFn(e,n):Promise.reject(Error(`No mutationFn found`)),onFail:(e,t)=>{this.#i({type:`failed`,failureCount:e,error:t})},onPause:()=>{this.#i({type:`pause`})},onContinue:t,retry:this.options.retry??0,retryDelay:this.options.retryDelay,networkMode:this.options.networkMode,canRun:()=>this.#n.canRun(this)}),i=this.state.status===`pending`,a=!r.canStart();try{if(i)t();else{this.#i({type:`pending`,variables:e,isPaused:a}),this.#n.config.onMutate&&await this.#n.config.onMutate(e,this,n);let t=await this.options.onMutate?.(e,n);t!==this.state.context&&this.#i({type:`pending`,context:t,variables:e,isPaused:a})}this.state.isPaused&&r.canStart()&&t();let o=await r.start();return await this.#n.config.onSuccess?.(o,e,this.state.context,this,n),await this.options.onSuccess?.(o,e,this.state.context,n),await this.#n.config.onSettled?.(o,null,this.state.variables,this.state.context,this,n),await this.options.onSettled?.(o,null,e,this.state.context,n),this.#i({type:`success`,data:o}),o}catch(t){try{await this.#n.config.onError?.(t,e,this.state.context,this,n)}catch(e){Promise.reject(e)}try{await this.options.onError?.(t,e,this.state.context,n)}catch(e){Promise.reject(e)}try{await this.#n.config.onSettled?.(void 0,t,this.state.variables,this.state.context,this,n)}catch(e){Promise.reject(e)}try{await this.options.onSettled?.(void 0,t,e,this.state.context,n)}catch(e){Promise.reject(e)}throw this.#i({type:`error`,error:t}),t}finally{this.#r===r&&(this.#r=void 0),this.#n.runNext(this)}}#i(e){let t=t=>{switch(e.type){case`failed`:return{...t,failureCount:e.failureCount,failureReason:e.error};case`pause`:return{...t,isPaused:!0};case`continue`:return{...t,isPaused:!1};case`pending`:return{...t,context:e.context,data:void 0,failureCount:0,failureReason:null,error:null,isPaused:e.isPaused,status:`pending`,variables:e.variables,submittedAt:Date.now()};case`success`:return{...t,data:e.data,failureCount:0,failureReason:null,error:null,status:`success`,isPaused:!1};case`error`:return{...t,data:void 0,error:e.error,failureCount:t.failureCount+1,failureReason:e.error,isPaused:!1,status:`error`}}};this.state=t(this.state),ye.batch(()=>{this.#t.forEach(t=>{t.onMutationUpdate(e)}),this.#n.notify({mutation:this,type:`updated`,action:e})})}};function lt(){return{context:void 0,data:void 0,error:null,failureCount:0,failureReason:null,isPaused:!1,status:`idle`,variables:void 0,submittedAt:0}}var ut=class extends S{#e;#t;#n;constructor(e={}){super(),this.config=e,this.#e=new Set,this.#t=new Map,this.#n=0}build(e,t,n){let r=new ct({client:e,mutationCache:this,mutationId:++this.#n,options:e.defaultMutationOptions(t),state:n});return this.add(r),r}add(e){this.#e.add(e);let t=dt(e);if(typeof t==`string`){let n=this.#t.get(t);n?n.push(e):this.#t.set(t,[e])}this.notify({type:`added`,mutation:e})}remove(e){if(this.#e.delete(e)){e.destroy();let t=dt(e);if(typeof t==`string`){let n=this.#t.get(t);if(n){if(n.length>1){let t=n.indexOf(e);t!==-1&&n.splice(t,1)}else n[0]===e&&this.#t.delete(t)}}}this.notify({type:`removed`,mutation:e})}has(e){return this.#e.has(e)}canRun(e){let t=dt(e);if(typeof t==`string`){let n=this.#t.get(t)?.find(e=>e.state.status===`pending`);return!n||n===e}return!0}runNext(e){let t=dt(e);return typeof t==`string`?(this.#t.get(t)?.find(t=>t!==e&&t.state.isPaused))?.continue()??Promise.resolve():Promise.resolve()}clear(){ye.batch(()=>{let e=this.getAll();this.#e.clear(),this.#t.clear(),e.forEach(e=>e.destroy()),e.forEach(e=>{this.notify({type:`removed`,mutation:e})})})}getAll(){return Array.from(this.#e)}find(e){let t={exact:!0,...e};return this.getAll().find(e=>ee(t,e))}findAll(e={}){return this.getAll().filter(t=>ee(e,t))}notify(e){ye.batch(()=>{this.listeners.forEach(t=>{t(e)})})}resumePausedMutations(){let e=this.getAll().filter(e=>e.state.isPaused);return ye.batch(()=>Promise.all(e.map(e=>e.continue().catch(D))))}};function dt(e){return e.options.scope?.id}function ft(e,t){let n=new Set(t);return e.filter(e=>!n.has(e))}var pt=class extends S{#e;#t;#n;#r;#i;#a;#o;#s;#c;#l=[];constructor(e,t,n){super(),this.#e=e,this.#r=n,this.#n=[],this.#i=[],this.#t=[],this.setQueries(t)}onSubscribe(){this.listeners.size===1&&this.#i.forEach(e=>this.#m(e))}onUnsubscribe(){this.listeners.size||this.destroy()}destroy(){this.listeners=new Set,this.#i.forEach(e=>{e.destroy()})}setQueries(e,t){this.#n=e,this.#r=t,ye.batch(()=>{let e=this.#i,t=this.#p(this.#n);t.forEach(e=>e.observer.setOptions(e.defaultedQueryOptions));let n=t.map(e=>e.observer),r=n.map(e=>e.getCurrentResult()),i=e.length!==n.length,a=n.some((t,n)=>t!==e[n]),o=i||a,s=o?!0:r.some((e,t)=>{let n=this.#t[t];return!n||!ie(e,n)});(o||s)&&(o&&(this.#l=t,this.#i=n),this.#t=r,this.hasListeners()&&(o&&(ft(e,n).forEach(e=>{e.destroy()}),ft(n,e).forEach(e=>this.#m(e))),this.#g()))})}getCurrentResult(){return this.#t}getQueries(){return this.#i.map(e=>e.getCurrentQuery())}getObservers(){return this.#i}getOptimisticResult(e,t){let n=this.#p(e),r=n.map(e=>e.observer.getOptimisticResult(e.defaultedQueryOptions));n.length===this.#i.length&&n.some((e,t)=>e.observer.getCurrentResult()!==this.#t[t])&&n.every((e,t)=>e.observer===this.#i[t])&&(this.#t=n.map(e=>e.observer.getCurrentResult()));let i=n.map(e=>e.defaultedQueryOptions.queryHash);return[r,e=>this.#d(e??r,t,i),()=>this.#u(r,n)]}#u(e,t){let n=new Set;return t.map((r,i)=>{let a=e[i];return r.defaultedQueryOptions.notifyOnChangeProps?a:r.observer.trackResult(a,e=>{n.has(e)||(n.add(e),t.forEach(t=>{t.observer.trackProp(e)}))})})}#d(e,t,n){if(t){let r=this.#c,i=n!==void 0&&r!==void 0&&(r.length!==n.length||n.some((e,t)=>e!==r[t]));return(this.#t!==this.#s||i||t!==this.#o)&&(this.#o=t,this.#s=this.#t,n!==void 0&&(this.#c=n),this.#a=re(this.#a,t(e))),this.#a}return e}#f(){return!this.#r?.combine||this.#i.some((e,t)=>{let n=this.#t[t];return e.options.suspense&&n?.data===void 0||!!n?.isError&&!n.isFetching&&I(e.options.throwOnError,[n.error,e.getCurrentQuery()])})}#p(e){let t=new Map;this.#i.forEach(e=>{let n=e.options.queryHash;if(!n)return;let r=t.get(n);r?r.push(e):t.set(n,[e])});let n=[];return e.forEach(e=>{let r=this.#e.defaultQueryOptions(e),i=t.get(r.queryHash)?.shift()??new rt(this.#e,r);n.push({defaultedQueryOptions:r,observer:i})}),n}#m(e){e.subscribe(t=>{this.#h(e,t)})}#h(e,t){let n=this.#i.indexOf(e);n!==-1&&(this.#t=this.#t.slice(),this.#t[n]=t,this.#g())}#g(){if(this.hasListeners()){let e=this.#f(),t=this.#a,n=e?t:this.#d(this.#u(this.#t,this.#l),this.#r?.combine,this.#l.map(e=>e.defaultedQueryOptions.queryHash));(e||t!==n)&&ye.batch(()=>{this.listeners.forEach(e=>{e(this.#t)})})}}},mt=class extends S{#e;constructor(e={}){super(),this.config=e,this.#e=new Map}build(e,t,n){let r=t.queryKey,i=t.queryHash??N(r,t),a=this.get(i);return a||(a=new Ee({client:e,queryKey:r,queryHash:i,options:e.defaultQueryOptions(t),state:n,defaultOptions:e.getQueryDefaults(r)}),this.add(a)),a}add(e){this.#e.has(e.queryHash)||(this.#e.set(e.queryHash,e),this.notify({type:`added`,query:e}))}remove(e){this.#e.get(e.queryHash)===e&&(e.destroy(),this.#e.delete(e.queryHash),this.notify({type:`removed`,query:e}))}clear(){ye.batch(()=>{this.getAll().forEach(e=>{this.remove(e)})})}get(e){return this.#e.get(e)}getAll(){return[...this.#e.values()]}find(e){let t={exact:!0,...e};return this.getAll().find(e=>M(t,e))}findAll(e={}){let t=this.getAll();return Object.keys(e).length>0?t.filter(t=>M(e,t)):t}notify(e){ye.batch(()=>{this.listeners.forEach(t=>{t(e)})})}onFocus(){ye.batch(()=>{this.getAll().forEach(e=>{e.onFocus()})})}onOnline(){ye.batch(()=>{this.getAll().forEach(e=>{e.onOnline()})})}},ht=class{#e;#t;#n;#r;#i;#a;#o;#s;constructor(e={}){this.#e=e.queryCache||new mt,this.#t=e.mutationCache||new ut,this.#n=e.defaultOptions||{},this.#r=new Map,this.#i=new Map,this.#a=0}mount(){this.#a++,this.#a===1&&(this.#o=C.subscribe(async e=>{e&&(await this.resumePausedMutations(),this.#e.onFocus())}),this.#s=xe.subscribe(async e=>{e&&(await this.resumePausedMutations(),this.#e.onOnline())}))}unmount(){this.#a--,this.#a===0&&(this.#o?.(),this.#o=void 0,this.#s?.(),this.#s=void 0)}isFetching(e){return this.#e.findAll({...e,fetchStatus:`fetching`}).length}isMutating(e){return this.#t.findAll({...e,status:`pending`}).length}getQueryData(e){let t=this.defaultQueryOptions({queryKey:e});return this.#e.get(t.queryHash)?.state.data}ensureQueryData(e){let t=this.defaultQueryOptions(e),n=this.#e.build(this,t),r=n.state.data;return r===void 0?this.fetchQuery(e):(e.revalidateIfStale&&n.isStaleByTime(j(t.staleTime,n))&&this.prefetchQuery(t),Promise.resolve(r))}getQueriesData(e){return this.#e.findAll(e).map(({queryKey:e,state:t})=>[e,t.data])}setQueryData(e,t,n){let r=this.defaultQueryOptions({queryKey:e}),i=O(t,this.#e.get(r.queryHash)?.state.data);if(i!==void 0)return this.#e.build(this,r).setData(i,{...n,manual:!0})}setQueriesData(e,t,n){return ye.batch(()=>this.#e.findAll(e).map(({queryKey:e})=>[e,this.setQueryData(e,t,n)]))}getQueryState(e){let t=this.defaultQueryOptions({queryKey:e});return this.#e.get(t.queryHash)?.state}removeQueries(e){let t=this.#e;ye.batch(()=>{t.findAll(e).forEach(e=>{t.remove(e)})})}resetQueries(e,t){let n=this.#e;return ye.batch(()=>{let r=n.findAll(e),i=new Set(r);return r.forEach(e=>{e.reset()}),this.refetchQueries({type:`active`,predicate:e=>i.has(e)},t)})}cancelQueries(e,t={}){let n={revert:!0,...t},r=ye.batch(()=>this.#e.findAll(e).map(e=>e.cancel(n)));return Promise.all(r).then(D).catch(D)}invalidateQueries(e,t={}){return ye.batch(()=>(this.#e.findAll(e).forEach(e=>{e.invalidate()}),e?.refetchType===`none`?Promise.resolve():this.refetchQueries({...e,type:e?.refetchType??e?.type??`active`},t)))}refetchQueries(e,t={}){let n={...t,cancelRefetch:t.cancelRefetch??!0},r=ye.batch(()=>this.#e.findAll(e).filter(e=>!e.isDisabled()&&!e.isStatic()).map(e=>{let t=e.fetch(void 0,n),r=e.state.fetchStatus===`paused`;return(!n.throwOnError||r)&&(t=t.catch(D)),r?Promise.resolve():t}));return Promise.all(r).then(D)}async query(e){let t=this.defaultQueryOptions(e);t.retry===void 0&&(t.retry=!1);let n=this.#e.build(this,t),r=n.isStaleByTime(j(t.staleTime,n))?await n.fetch(t):n.state.data,i=t.select;return i?i(r):r}fetchQuery(e){let t=this.defaultQueryOptions(e);t.retry===void 0&&(t.retry=!1);let n=this.#e.build(this,t);return n.isStaleByTime(j(t.staleTime,n))?n.fetch(t):Promise.resolve(n.state.data)}prefetchQuery(e){return this.fetchQuery(e).then(D).catch(D)}infiniteQuery(e){return e._type=`infinite`,this.query(e)}fetchInfiniteQuery(e){return e._type=`infinite`,this.fetchQuery(e)}prefetchInfiniteQuery(e){return this.fetchInfiniteQuery(e).then(D).catch(D)}ensureInfiniteQueryData(e){return e._type=`infinite`,this.ensureQueryData(e)}resumePausedMutations(){return xe.isOnline()?this.#t.resumePausedMutations():Promise.resolve()}getQueryCache(){return this.#e}getMutationCache(){return this.#t}getDefaultOptions(){return this.#n}setDefaultOptions(e){this.#n=e}setQueryDefaults(e,t){this.#r.set(te(e),{queryKey:e,defaultOptions:t})}getQueryDefaults(e){let t=[...this.#r.values()],n={};return t.forEach(t=>{ne(e,t.queryKey)&&Object.assign(n,t.defaultOptions)}),n}setMutationDefaults(e,t){this.#i.set(te(e),{mutationKey:e,defaultOptions:t})}getMutationDefaults(e){let t=[...this.#i.values()],n={};return t.forEach(t=>{ne(e,t.mutationKey)&&Object.assign(n,t.defaultOptions)}),n}defaultQueryOptions(e){if(e._defaulted)return e;let t={...this.#n.queries,...this.getQueryDefaults(e.queryKey),...e,_defaulted:!0};return t.queryHash||=N(t.queryKey,t),t.refetchOnReconnect===void 0&&(t.refetchOnReconnect=t.networkMode!==`always`),t.throwOnError===void 0&&(t.throwOnError=!!t.suspense),!t.networkMode&&t.persister&&(t.networkMode=`offlineFirst`),t.queryFn===ue&&(t.enabled=!1),t}defaultMutationOptions(e){return e?._defaulted?e:{...this.#n.mutations,...e?.mutationKey&&this.getMutationDefaults(e.mutationKey),...e,_defaulted:!0}}clear(){this.#e.clear(),this.#t.clear()}},gt=(e,t,n)=>{let r=n?.state.status===`error`&&typeof e.throwOnError==`function`?I(e.throwOnError,[n.state.error,n]):e.throwOnError;(e.suspense||r)&&(t.isReset()||(e.retryOnMount=!1))},_t=e=>{d.useEffect(()=>{e.clearReset()},[e])},vt=({result:e,errorResetBoundary:t,throwOnError:n,query:r,suspense:i})=>e.isError&&!t.isReset()&&!e.isFetching&&r&&(i&&e.data===void 0||I(n,[e.error,r])),yt=e=>{if(e.suspense){let t=1e3,n=e=>e===`static`?e:Math.max(e??t,t),r=e.staleTime;e.staleTime=typeof r==`function`?(...e)=>n(r(...e)):n(r),typeof e.gcTime==`number`&&(e.gcTime=Math.max(e.gcTime,t))}},bt=(e,t)=>e?.suspense&&t.isPending,xt=(e,t,n)=>t.fetchOptimistic(e).catch(()=>{n.clearReset()});function St({queries:e,...t},n){let r=v(n),i=m(),a=x(),o=t.subscribed!==!1,s=d.useMemo(()=>e.map(e=>{let t=r.defaultQueryOptions(e);return t._optimisticResults=i?`isRestoring`:o?`optimistic`:void 0,t}),[e,r,i,o]);s.forEach(e=>{yt(e);let t=r.getQueryCache().get(e.queryHash);gt(e,a,t)}),_t(a);let[c]=d.useState(()=>new pt(r,s,t)),[l,u,f]=c.getOptimisticResult(s,t.combine);d.useEffect(()=>{c.setQueries(s,t)},[s,t,c]);let p=!i&&o;d.useSyncExternalStore(d.useCallback(e=>p?c.subscribe(ye.batchCalls(e)):D,[c,p]),()=>c.getCurrentResult(),()=>c.getCurrentResult());let h=l.some((e,t)=>bt(s[t],e))?l.flatMap((e,t)=>{let n=s[t];return n&&bt(n,e)?xt(n,new rt(r,n),a):[]}):[];if(h.length>0)throw Promise.all(h);let g=l.find((e,t)=>{let n=s[t];return n&&vt({result:e,errorResetBoundary:a,throwOnError:n.throwOnError,query:r.getQueryCache().get(n.queryHash),suspense:n.suspense})});if(g)throw g.error;return u(f())}function Ct(e,t,n){let r=m(),i=x(),a=v(n),o=a.defaultQueryOptions(e),s=a.getQueryCache().get(o.queryHash),c=e.subscribed!==!1;o._optimisticResults=r?`isRestoring`:c?`optimistic`:void 0,yt(o),gt(o,i,s),_t(i);let[l]=d.useState(()=>new t(a,o)),u=l.getOptimisticResult(o);d.useEffect(()=>{l.setOptions(o)},[o,l]);let f=!r&&c;if(d.useSyncExternalStore(d.useCallback(e=>{let t=f?l.subscribe(ye.batchCalls(e)):D;return l.updateResult(),t},[l,f]),()=>l.getCurrentResult(),()=>l.getCurrentResult()),bt(o,u))throw xt(o,l,i);if(vt({result:u,errorResetBoundary:i,throwOnError:o.throwOnError,query:s,suspense:o.suspense}))throw u.error;return o.notifyOnChangeProps?u:l.trackResult(u)}var wt=o((e=>{function t(e,t){var n=e.length;for(e.push(t);0<n;){var r=n-1>>>1,a=e[r];if(0<i(a,t))e[r]=t,e[n]=a,n=r;else break}}function n(e){return e.length===0?null:e[0]}function r(e){if(e.length===0)return null;var t=e[0],n=e.pop();if(n!==t){e[0]=n;for(var r=0,a=e.length,o=a>>>1;r<o;){var s=2*(r+1)-1,c=e[s],l=s+1,u=e[l];if(0>i(c,n))l<a&&0>i(u,c)?(e[r]=u,e[l]=n,r=l):(e[r]=c,e[s]=n,r=s);else if(l<a&&0>i(u,n))e[r]=u,e[l]=n,r=l;else break}}return t}function i(e,t){var n=e.sortIndex-t.sortIndex;return n===0?e.id-t.id:n}if(e.unstable_now=void 0,typeof performance==`object`&&typeof performance.now==`function`){var a=performance;e.unstable_now=function(){return a.now()}}else{var o=Date,s=o.now();e.unstable_now=function(){return o.now()-s}}var c=[],l=[],u=1,d=null,f=3,p=!1,m=!1,h=!1,g=!1,_=typeof setTimeout==`function`?setTimeout:null,v=typeof clearTimeout==`function`?clearTimeout:null,y=typeof setImmediate<`u`?setImmediate:null;function b(e){for(var i=n(l);i!==null;){if(i.callback===null)r(l);else if(i.startTime<=e)r(l),i.sortIndex=i.expirationTime,t(c,i);else break;i=n(l)}}function x(e){if(h=!1,b(e),!m){if(n(c)!==null)m=!0,S||(S=!0,O());else{var t=n(l);t!==null&&j(x,t.startTime-e)}}}var S=!1,C=-1,w=5,T=-1;function E(){return g?!0:!(e.unstable_now()-T<w)}function D(){if(g=!1,S){var t=e.unstable_now();T=t;var i=!0;try{e:{m=!1,h&&(h=!1,v(C),C=-1),p=!0;var a=f;try{t:{for(b(t),d=n(c);d!==null&&!(d.expirationTime>t&&E());){var o=d.callback;if(typeof o==`function`){d.callback=null,f=d.priorityLevel;var s=o(d.expirationTime<=t);if(t=e.unstable_now(),typeof s==`function`){d.callback=s,b(t),i=!0;break t}d===n(c)&&r(c),b(t)}else r(c);d=n(c)}if(d!==null)i=!0;else{var u=n(l);u!==null&&j(x,u.startTime-t),i=!1}}break e}finally{d=null,f=a,p=!1}i=void 0}}finally{i?O():S=!1}}}var O;if(typeof y==`function`)O=function(){y(D)};else if(typeof MessageChannel<`u`){var k=new MessageChannel,A=k.port2;k.port1.onmessage=D,O=function(){A.postMessage(null)}}else O=function(){_(D,0)};function j(t,n){C=_(function(){t(e.unstable_now())},n)}e.unstable_IdlePriority=5,e.unstable_ImmediatePriority=1,e.unstable_LowPriority=4,e.unstable_NormalPriority=3,e.unstable_Profiling=null,e.unstable_UserBlockingPriority=2,e.unstable_cancelCallback=function(e){e.callback=null},e.unstable_forceFrameRate=function(e){0>e||125<e?console.error(`forceFrameRate takes a positive int between 0 and 125, forcing frame rates higher than 125 fps is not supported`):w=0<e?Math.floor(1e3/e):5},e.unstable_getCurrentPriorityLevel=function(){return f},e.unstable_next=function(e){switch(f){case 1:case 2:case 3:var t=3;break;default:t=f}var n=f;f=t;try{return e()}finally{f=n}},e.unstable_requestPaint=function(){g=!0},e.unstable_runWithPriority=function(e,t){switch(e){case 1:case 2:case 3:case 4:case 5:break;default:e=3}var n=f;f=e;try{return t()}finally{f=n}},e.unstable_scheduleCallback=function(r,i,a){var o=e.unstable_now();switch(typeof a==`object`&&a?(a=a.delay,a=typeof a==`number`&&0<a?o+a:o):a=o,r){case 1:var s=-1;break;case 2:s=250;break;case 5:s=0x3fffffff;break;case 4:s=1e4;break;default:s=5e3}return s=a+s,r={id:u++,callback:i,priorityLevel:r,startTime:a,expirationTime:s,sortIndex:-1},a>o?(r.sortIndex=a,t(l,r),n(c)===null&&r===n(l)&&(h?(v(C),C=-1):h=!0,j(x,a-o))):(r.sortIndex=s,t(c,r),m||p||(m=!0,S||(S=!0,O()))),r},e.unstable_shouldYield=E,e.unstable_wrapCallback=function(e){var t=f;return function(){var n=f;f=t;try{return e.apply(this,arguments)}finally{f=n}}}})),Tt=o(((e,t)=>{t.exports=wt()})),Et=o((e=>{var t=u();function n(e){var t=`https://react.dev/errors/`+e;if(1<arguments.length){t+=`?args[]=`+encodeURIComponent(arguments[1]);for(var n=2;n<arguments.length;n++)t+=`&args[]=`+encodeURIComponent(arguments[n])}return`Minified React error #`+e+`; visit `+t+` for the full message or use the non-minified dev environment for full errors and additional helpful warnings.`}function r(){}var i={d:{f:r,r:function(){throw Error(n(522))},D:r,C:r,L:r,m:r,X:r,S:r,M:r},p:0,findDOMNode:null},a=Symbol.for(`react.portal`),o=Symbol.for(`react.recoverable`),s=Symbol.for(`react.optimistic_key`),c=t.__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE;function l(e,t){if(e===`font`)return``;if(typeof t==`string`)return t===`use-credentials`?t:``}e.__DOM_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE=i,e.browser=function(e){return{$$typeof:o,_reason:e}},e.createPortal=function(e,t){var r=2<arguments.length&&arguments[2]!==void 0?arguments[2]:null;if(!t||t.nodeType!==1&&t.nodeType!==9&&t.nodeType!==11)throw Error(n(299));return function(e,t,n){var r=3<arguments.length&&arguments[3]!==void 0?arguments[3]:null;return{$$typeof:a,key:r==null?null:r===s?s:``+r,children:e,containerInfo:t,implementation:n}}(e,t,null,r)},e.flushSync=function(e){var t=c.T,n=i.p;try{if(c.T=null,i.p=2,e)return e()}finally{c.T=t,i.p=n,i.d.f()}},e.preconnect=function(e,t){typeof e==`string`&&(t?(t=t.crossOrigin,t=typeof t==`string`?t===`use-credentials`?t:``:void 0):t=null,i.d.C(e,t))},e.prefetchDNS=function(e){typeof e==`string`&&i.d.D(e)},e.preinit=function(e,t){if(typeof e==`string`&&t&&typeof t.as==`string`){var n=t.as,r=l(n,t.crossOrigin),a=typeof t.integrity==`string`?t.integrity:void 0,o=typeof t.fetchPriority==`string`?t.fetchPriority:void 0;n===`style`?i.d.S(e,typeof t.precedence==`string`?t.precedence:void 0,{crossOrigin:r,integrity:a,fetchPriority:o}):n===`script`&&i.d.X(e,{crossOrigin:r,integrity:a,fetchPriority:o,nonce:typeof t.nonce==`string`?t.nonce:void 0})}},e.preinitModule=function(e,t){if(typeof e==`string`){if(typeof t==`object`&&t){if(t.as==null||t.as===`script`){var n=l(t.as,t.crossOrigin);i.d.M(e,{crossOrigin:n,integrity:typeof t.integrity==`string`?t.integrity:void 0,nonce:typeof t.nonce==`string`?t.nonce:void 0,fetchPriority:typeof t.fetchPriority==`string`?t.fetchPriority:void 0})}}else t??i.d.M(e)}},e.preload=function(e,t){if(typeof e==`string`&&typeof t==`object`&&t&&typeof t.as==`string`){var n=t.as,r=l(n,t.crossOrigin);i.d.L(e,n,{crossOrigin:r,integrity:typeof t.integrity==`string`?t.integrity:void 0,nonce:typeof t.nonce==`string`?t.nonce:void 0,type:typeof t.type==`string`?t.type:void 0,fetchPriority:typeof t.fetchPriority==`string`?t.fetchPriority:void 0,referrerPolicy:typeof t.referrerPolicy==`string`?t.referrerPolicy:void 0,imageSrcSet:typeof t.imageSrcSet==`string`?t.imageSrcSet:void 0,imageSizes:typeof t.imageSizes==`string`?t.imageSizes:void 0,media:typeof t.media==`string`?t.media:void 0})}},e.preloadModule=function(e,t){if(typeof e==`string`){if(t){var n=l(t.as,t.crossOrigin);i.d.m(e,{as:typeof t.as==`string`&&t.as!==`script`?t.as:void 0,crossOrigin:n,integrity:typeof t.integrity==`string`?t.integrity:void 0,nonce:typeof t.nonce==`string`?t.nonce:void 0,fetchPriority:typeof t.fetchPriority==`string`?t.fetchPriority:void 0})}else i.d.m(e)}},e.requestFormReset=function(e){i.d.r(e)},e.unstable_batchedUpdates=function(e,t){return e(t)},e.useFormState=function(e,t,n){return c.H.useFormState(e,t,n)},e.useFormStatus=function(){return c.H.useHostTransitionStatus()},e.version=`19.3.1`})),en=o(((e,t)=>{function n(){if(typeof __REACT_DEVTOOLS_GLOBAL_HOOK__<`u`&&typeof __REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE==`function`)try{__REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE(n)}catch(e){console.error(e)}}n(),t.exports=Et()})),tn=o((e=>{var t=Tt(),n=u(),r=en();function i(e){var t=`https://react.dev/errors/`+e;if(1<arguments.length){t+=`?args[]=`+encodeURIComponent(arguments[1]);for(var n=2;n<arguments.length;n++)t+=`&args[]=`+encodeURIComponent(arguments[n])}return`Minified React error #`+e+`; visit `+t+` for the full message or use the non-minified dev environment for full errors and additional helpful warnings.`}function a(e){for(var t=e,n=t;n&&!n.alternate;)(t=n).flags&4098&&(e=t.return),n=t.return;for(;t.return;)t=t.return;return t.tag===3?e:null}function o(e){if(e.tag===13){var t=e.memoizedState;if(t===null&&(e=e.alternate)!==null&&(t=e.memoizedState),t!==null)return t.dehydrated}return null}function s(e){if(e.tag===31){var t=e.memoizedState;if(t===null&&(e=e.alternate)!==null&&(t=e.memoizedState),t!==null)return t.dehydrated}return null}function c(e){if(a(e)!==e)throw Error(i(188))}function l(e){var t=e.alternate;if(!t){if((t=a(e))===null)throw Error(i(188));return t===e?e:null}for(var n=e,r=t;;){var o=n.return;if(o===null)break;var s=o.alternate;if(s===null){if((r=o.return)!==null){n=r;continue}break}if(o.child===s.child){for(s=o.child;s;){if(s===n)return c(o),e;if(s===r)return c(o),t;s=s.sibling}throw Error(i(188))}if(n.return!==r.return)n=o,r=s;else{for(var l=!1,u=o.child;u;){if(u===n){l=!0,n=o,r=s;break}if(u===r){l=!0,r=o,n=s;break}u=u.sibling}if(!l){for(u=s.child;u;){if(u===n){l=!0,n=s,r=o;break}if(u===r){l=!0,r=s,n=o;break}u=u.sibling}if(!l)throw Error(i(189))}}if(n.alternate!==r)throw Error(i(190))}if(n.tag!==3)throw Error(i(188));return n.stateNode.current===n?e:t}function d(e){var t=e.tag;if(t===5||t===26||t===27||t===6)return e;for(e=e.child;e!==null;){if((t=d(e))!==null)return t;e=e.sibling}return null}function f(e,t,n,r,i,a){for(;e!==null;){if((e.tag===5||e.tag===27||e.tag===6)&&n(e,r,i,a)||(e.tag!==22||e.memoizedState===null)&&(t||e.tag!==5&&e.tag!==27)&&f(e.child,t,n,r,i,a))return!0;e=e.sibling}return!1}function p(e){for(e=e.return;e!==null;){if(e.tag===3||e.tag===5||e.tag===27)return e;e=e.return}return null}function m(e){var t=!1;for(e=e.return;e!==null&&(e.tag===4&&(t=!0),e.tag!==3&&e.tag!==5&&e.tag!==27);)e=e.return;return t}function h(e){var t=[null,null],n=p(e);return n===null||g(t,e,n.child,{foundSelf:!1}),t}function g(e,t,n,r){for(;n!==null;){if(n===t)r.foundSelf=!0;else if(n.tag===5||n.tag===27||n.tag===6){if(r.foundSelf)return e[1]=n,!0;e[0]=n}else if((n.tag!==22||n.memoizedState===null)&&g(e,t,n.child,r))return!0;n=n.sibling}return!1}function _(e){switch(e.tag){case 5:case 27:case 6:return e.stateNode;case 3:return e.stateNode.containerInfo;default:throw Error(i(559))}}var v=null,y=null;function b(e,t,n){return e===n||e===t&&(v=e,!0)}function x(e,t,n){return e===n?(y=e,!1):e===t&&(y!==null&&(v=e),!0)}function S(e){if(e===null)return null;do e=e===null?null:e.return;while(e&&e.tag!==5&&e.tag!==27&&e.tag!==3);return e||null}function C(e,t,n){for(var r=0,i=e;i;i=n(i))r++;i=0;for(var a=t;a;a=n(a))i++;for(;0<r-i;)e=n(e),r--;for(;0<i-r;)t=n(t),i--;for(;r--;){if(e===t||t!==null&&e===t.alternate)return e;e=n(e),t=n(t)}return null}var w=Object.assign,T=Symbol.for(`react.element`),E=Symbol.for(`react.transitional.element`),D=Symbol.for(`react.portal`),O=Symbol.for(`react.fragment`),k=Symbol.for(`react.strict_mode`),A=Symbol.for(`react.profiler`),j=Symbol.for(`react.consumer`),M=Symbol.for(`react.context`),ee=Symbol.for(`react.forward_ref`),N=Symbol.for(`react.suspense`),te=Symbol.for(`react.suspense_list`),ne=Symbol.for(`react.memo`),P=Symbol.for(`react.lazy`),re=Symbol.for(`react.activity`),ie=Symbol.for(`react.legacy_hidden`),F=Symbol.for(`react.memo_cache_sentinel`),ae=Symbol.for(`react.view_transition`),oe=Symbol.for(`react.recoverable`),se=Symbol.iterator;function ce(e){return typeof e!=`object`||!e?null:typeof(e=se&&e[se]||e[`@@iterator`])==`function`?e:null}var le=Symbol.for(`react.client.reference`);function ue(e){if(e==null)return null;if(typeof e==`function`)return e.$$typeof===le?null:e.displayName||e.name||null;if(typeof e==`string`)return e;switch(e){case O:return`Fragment`;case A:return`Profiler`;case k:return`StrictMode`;case N:return`Suspense`;case te:return`SuspenseList`;case re:return`Activity`;case ae:return`ViewTransition`}if(typeof e==`object`)switch(e.$$typeof){case D:return`Portal`;case M:return e.displayName||`Context`;case j:return(e._context.displayName||`Context`)+`.Consumer`;case ee:var t=e.render;return e=e.displayName,e||=(e=t.displayName||t.name||``)===``?`ForwardRef`:`ForwardRef(`+e+`)`;case ne:return(t=e.displayName||null)===null?ue(e.type)||`Memo`:t;case P:t=e._payload,e=e._init;try{return ue(e(t))}catch{}}return null}var de=Array.isArray,I=n.__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE,L=r.__DOM_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE,fe={pending:!1,data:null,method:null,action:null},pe=[],me=-1;function he(e){return{current:e}}function ge(e){0>me||(e.current=pe[me],pe[me]=null,me--)}function _e(e,t){me++,pe[me]=e.current,e.current=t}var ve=he(null),ye=he(null),be=he(null),xe=he(null);function Se(e,t){switch(_e(be,t),_e(ye,e),_e(ve,null),t.nodeType){case 9:case 11:e=(e=t.documentElement)&&(e=e.namespaceURI)?ib(e):0;break;default:if(e=t.tagName,t=t.namespaceURI)t=ib(t),e=ab(t,e);else switch(e){case`svg`:e=1;break;case`math`:e=2;break;default:e=0}}ge(ve),_e(ve,e)}function Ce(){ge(ve),ge(ye),ge(be)}function we(e){var t=e.memoizedState;t!==null&&(_5._currentValue=t.memoizedState,_e(xe,e)),t=ve.current;var n=ab(t,e.type);t!==n&&(_e(ye,e),_e(ve,n))}function Te(e){ye.current===e&&(ge(ve),ge(ye)),xe.current===e&&(ge(xe),_5._currentValue=fe)}var Ee,et;function tt(e){if(Ee===void 0)try{throw Error()}catch(e){var t=e.stack.trim().match(/\n( *(at )?)/);Ee=t&&t[1]||``,et=-1<e.stack.indexOf(`
    at`)?` (<anonymous>)`:-1<e.stack.indexOf(`@`)?`@unknown:0:0`:``}return`
`+Ee+e+et}var nt=!1;function rt(e,t){if(!e||nt)return``;nt=!0;var n=Error.prepareStackTrace;Error.prepareStackTrace=void 0;try{var r={DetermineComponentFrameRoot:function(){try{if(t){var n=function(){throw Error()};if(Object.defineProperty(n.prototype,"props",{set:function(){throw Error()}}),typeof Reflect==`object`&&Reflect.construct){try{Reflect.construct(n,[])}catch(e){var r=e}Reflect.construct(e,[],n)}else{try{n.call()}catch(e){r=e}n=!1;try{var i=Object.getOwnPropertyDescriptor(e.prototype,`props`);Object.defineProperty(e.prototype,"props",{configurable:!0,set:function(){throw Error()}}),n=!0,new e}finally{n&&(i===void 0?delete e.prototype.props:Object.defineProperty(e.prototype,"props",i))}}}else{try{throw Error()}catch(e){r=e}(n=e())&&typeof n.catch==`function`&&n.catch(function(){})}}catch(e){if(e&&r&&typeof e.stack==`string`)return[e.stack,r.stack]}return[null,null]}};r.DetermineComponentFrameRoot.displayName=`DetermineComponentFrameRoot`;var i=Object.getOwnPropertyDescriptor(r.DetermineComponentFrameRoot,`name`);i&&i.configurable&&Object.defineProperty(r.DetermineComponentFrameRoot,"name",{value:`DetermineComponentFrameRoot`});var a=r.DetermineComponentFrameRoot(),o=a[0],s=a[1];if(o&&s){var c=o.split(`
`),l=s.split(`
`);for(i=r=0;r<c.length&&!c[r].includes(`DetermineComponentFrameRoot`);)r++;for(;i<l.length&&!l[i].includes(`DetermineComponentFrameRoot`);)i++;if(r===c.length||i===l.length)for(r=c.length-1,i=l.length-1;1<=r&&0<=i&&c[r]!==l[i];)i--;for(;1<=r&&0<=i;r--,i--)if(c[r]!==l[i]){if(r!==1||i!==1)do if(r--,i--,0>i||c[r]!==l[i]){var u=`
`+c[r].replace(` at new `,` at `);return e.displayName&&u.includes(`<anonymous>`)&&(u=u.replace(`<anonymous>`,e.displayName)),u}while(1<=r&&0<=i);break}}}finally{nt=!1,Error.prepareStackTrace=n}return(n=e?e.displayName||e.name:``)?tt(n):``}function it(e,t){switch(e.tag){case 26:case 27:case 5:return tt(e.type);case 16:return tt(`Lazy`);case 13:return e.child!==t&&t!==null?tt(`Suspense Fallback`):tt(`Suspense`);case 19:return tt(`SuspenseList`);case 0:case 15:return rt(e.type,!1);case 11:return rt(e.type.render,!1);case 1:return rt(e.type,!0);case 31:return tt(`Activity`);case 30:return tt(`ViewTransition`);default:return``}}function at(e){try{var t=``,n=null;do t+=it(e,n),n=e,e=e.return;while(e);return t}catch(e){return`
Error generating stack: `+e.message+`
`+e.stack}}var ot=Object.prototype.hasOwnProperty,st=t.unstable_scheduleCallback,ct=t.unstable_cancelCallback,lt=t.unstable_shouldYield,ut=t.unstable_requestPaint,dt=t.unstable_now,ft=t.unstable_getCurrentPriorityLevel,pt=t.unstable_ImmediatePriority,mt=t.unstable_UserBlockingPriority,ht=t.unstable_NormalPriority,gt=t.unstable_LowPriority,_t=t.unstable_IdlePriority,vt=t.log,yt=t.unstable_setDisableYieldValue,bt=null,xt=null;function St(e){if(typeof vt==`function`&&yt(e),xt&&typeof xt.setStrictMode==`function`)try{xt.setStrictMode(bt,e)}catch{}}var Ct=Math.clz32?Math.clz32:function(e){return(e>>>=0)==0?32:31-(wt(e)/Et|0)|0},wt=Math.log,Et=Math.LN2,tn=256,nn=262144,rn=4194304;function an(e){var t=e&42;if(t!==0)return t;switch(e&-e){case 1:return 1;case 2:return 2;case 4:return 4;case 8:return 8;case 16:return 16;case 32:return 32;case 64:return 64;case 128:return 128;case 256:case 512:case 1024:case 2048:case 4096:case 8192:case 16384:case 32768:case 65536:case 131072:return e&-e;case 262144:case 524288:case 1048576:case 2097152:return e&3932160;case 4194304:case 8388608:case 16777216:case 33554432:return e&62914560;case 67108864:return 67108864;case 0x8000000:return 0x8000000;case 268435456:return 268435456;case 536870912:return 536870912;case 0x40000000:return 0;default:return e}}function on(e,t,n){var r=e.pendingLanes;if(r===0)return 0;var i=0,a=e.suspendedLanes,o=e.pingedLanes;e=e.warmLanes;var s=r&0x7ffffff;return s===0?(s=r&~a)===0?o===0?n||(n=r&~e)!==0&&(i=an(n)):i=an(o):i=an(s):(r=s&~a)===0?(o&=s)===0?n||(n=s&~e)!==0&&(i=an(n)):i=an(o):i=an(r),i===0?0:t!==0&&t!==i&&(t&a)===0&&(a=i&-i,n=t&-t,a>=n||a===32&&n&4194048)?t:i}function sn(e,t){return(e.pendingLanes&~(e.suspendedLanes&~e.pingedLanes)&t)===0}function cn(e,t){t&8&&(t|=t&32);var n=e.entangledLanes;if(n!==0)for(e=e.entanglements,n&=t;0<n;){var r=31-Ct(n),i=1<<r;t|=e[r],n&=~i}return t}function ln(e,t){switch(e){case 1:case 2:case 4:case 8:case 64:return t+250;case 16:case 32:case 128:case 256:case 512:case 1024:case 2048:case 4096:case 8192:case 16384:case 32768:case 65536:case 131072:case 262144:case 524288:case 1048576:case 2097152:return t+5e3;default:return-1}}function un(){var e=rn;return!((rn<<=1)&62914560)&&(rn=4194304),e}function R(e){for(var t=[],n=0;31>n;n++)t.push(e);return t}function dn(e,t){e.pendingLanes|=t,t!==268435456&&(e.suspendedLanes=0,e.pingedLanes=0,e.warmLanes=0)}function fn(e,t,n,r,i,a){var o=e.pendingLanes;e.pendingLanes=n,e.suspendedLanes=0,e.pingedLanes=0,e.warmLanes=0,e.expiredLanes&=n,e.entangledLanes&=n,e.errorRecoveryDisabledLanes&=n,e.shellSuspendCounter=0;var s=e.entanglements,c=e.expirationTimes,l=e.hiddenUpdates;for(n=o&~n;0<n;){var u=31-Ct(n),d=1<<u;s[u]=0,c[u]=-1;var f=l[u];if(f!==null)for(l[u]=null,u=0;u<f.length;u++){var p=f[u];p!==null&&(p.lane&=-536870913)}n&=~d}r!==0&&pn(e,r,0),a!==0&&i===0&&e.tag!==0&&(e.suspendedLanes|=a&~(o&~t))}function pn(e,t,n){e.pendingLanes|=t,e.suspendedLanes&=~t;var r=31-Ct(t);e.entangledLanes|=t,e.entanglements[r]=e.entanglements[r]|0x40000000|n&261930}function mn(e,t){var n=e.entangledLanes|=t;for(e=e.entanglements;n;){var r=31-Ct(n),i=1<<r;i&t|e[r]&t&&(e[r]|=t),n&=~i}}function hn(e,t){var n=t&-t;return((n=n&42?1:gn(n))&(e.suspendedLanes|t))===0?n:0}function gn(e){switch(e){case 2:e=1;break;case 8:e=4;break;case 32:e=16;break;case 256:case 512:case 1024:case 2048:case 4096:case 8192:case 16384:case 32768:case 65536:case 131072:case 262144:case 524288:case 1048576:case 2097152:case 4194304:case 8388608:case 16777216:case 33554432:e=128;break;case 268435456:e=0x8000000;break;default:e=0}return e}function _n(e){return e&=-e,2<e?8<e?e&0x7ffffff?32:268435456:8:2}function vn(){var e=L.p;return e===0?(e=window.event)===void 0?32:a7(e.type):e}function yn(e,t){var n=L.p;try{return L.p=e,t()}finally{L.p=n}}var bn=Math.random().toString(36).slice(2),xn=`__reactFiber$`+bn,Sn=`__reactProps$`+bn,Cn=`__reactContainer$`+bn,z=`__reactEvents$`+bn,wn=`__reactListeners$`+bn,Tn=`__reactHandles$`+bn,En=`__reactResources$`+bn,er=`__reactMarker$`+bn,tr=`__reactLoad$`+bn;function nr(e){delete e[xn],delete e[Sn],delete e[wn],delete e[Tn]}function rr(e){var t;if(t=e[xn])return t;for(var n=e.parentNode;n;){if(t=n[Cn]||n[xn]){if(n=t.alternate,t.child!==null||n!==null&&n.child!==null)for(e=ax(e);e!==null;){if(n=e[xn])return n;e=ax(e)}return t}e=n,n=e.parentNode}return null}function ir(e){if(e=e[xn]||e[Cn]){var t=e.tag;if(t===5||t===6||t===13||t===31||t===26||t===27||t===3)return e}return null}function ar(e){var t=e.tag;if(t===5||t===26||t===27||t===6)return e.stateNode;throw Error(i(33))}function or(e){var t=e[En];return t||=e[En]={hoistableStyles:new Map,hoistableScripts:new Map}}function sr(e){e[er]=!0}function cr(e){e[tr]=void 0}var lr=new Set,ur={};function dr(e,t){fr(e,t),fr(e+`Capture`,t)}function fr(e,t){for(ur[e]=t,e=0;e<t.length;e++)lr.add(t[e])}var pr=RegExp(`^[:A-Z_a-z\\u00C0-\\u00D6\\u00D8-\\u00F6\\u00F8-\\u02FF\\u0370-\\u037D\\u037F-\\u1FFF\\u200C-\\u200D\\u2070-\\u218F\\u2C00-\\u2FEF\\u3001-\\uD7FF\\uF900-\\uFDCF\\uFDF0-\\uFFFD][:A-Z_a-z\\u00C0-\\u00D6\\u00D8-\\u00F6\\u00F8-\\u02FF\\u0370-\\u037D\\u037F-\\u1FFF\\u200C-\\u200D\\u2070-\\u218F\\u2C00-\\u2FEF\\u3001-\\uD7FF\\uF900-\\uFDCF\\uFDF0-\\uFFFD\\-.0-9\\u00B7\\u0300-\\u036F\\u203F-\\u2040]*$`),mr={},hr={};function gr(e){return ot.call(hr,e)?!0:ot.call(mr,e)?!1:pr.test(e)?hr[e]=!0:(mr[e]=!0,!1)}var B=!1;function _r(){var e=B;return B=!1,e}function vr(e,t,n){if(gr(t)){if(n===null)e.removeAttribute(t);else{switch(typeof n){case`undefined`:case`function`:case`symbol`:e.removeAttribute(t);return;case`boolean`:var r=t.toLowerCase().slice(0,5);if(r!==`data-`&&r!==`aria-`){e.removeAttribute(t);return}}e.setAttribute(t,n)}}}function yr(e,t,n){if(n===null)e.removeAttribute(t);else{switch(typeof n){case`undefined`:case`function`:case`symbol`:case`boolean`:e.removeAttribute(t);return}e.setAttribute(t,n)}}function br(e,t,n,r){if(r===null)e.removeAttribute(n);else{switch(typeof r){case`undefined`:case`function`:case`symbol`:case`boolean`:e.removeAttribute(n);return}e.setAttributeNS(t,n,r)}}function xr(e){switch(typeof e){case`bigint`:case`boolean`:case`number`:case`string`:case`undefined`:case`object`:return e;default:return``}}function Sr(e){var t=e.type;return(e=e.nodeName)&&e.toLowerCase()===`input`&&(t===`checkbox`||t===`radio`)}function Cr(e,t,n){var r=Object.getOwnPropertyDescriptor(e.constructor.prototype,t);if(!e.hasOwnProperty(t)&&r!==void 0&&typeof r.get==`function`&&typeof r.set==`function`){var i=r.get,a=r.set;return Object.defineProperty(e,t,{configurable:!0,get:function(){return i.call(this)},set:function(e){n=``+e,a.call(this,e)}}),Object.defineProperty(e,t,{enumerable:r.enumerable}),{getValue:function(){return n},setValue:function(e){n=``+e},stopTracking:function(){e._valueTracker=null,delete e[t]}}}}function wr(e){if(!e._valueTracker){var t=Sr(e)?`checked`:`value`;e._valueTracker=Cr(e,t,``+e[t])}}function Tr(e){if(!e)return!1;var t=e._valueTracker;if(!t)return!0;var n=t.getValue(),r=``;return e&&(r=Sr(e)?e.checked?`true`:`false`:e.value),(e=r)!==n&&(t.setValue(e),!0)}var Er=/[\n"\\]/g;function ei(e){return e.replace(Er,function(e){return`\\`+e.charCodeAt(0).toString(16)+` `})}function ti(e,t,n,r,i,a,o,s){e.name=``,o!=null&&typeof o!=`function`&&typeof o!=`symbol`&&typeof o!=`boolean`?e.type=o:e.removeAttribute(`type`),t==null?o!==`submit`&&o!==`reset`||e.removeAttribute(`value`):o===`number`?(t===0&&e.value===``||e.value!=t)&&(e.value=``+xr(t)):e.value!==``+xr(t)&&(e.value=``+xr(t)),t==null?n==null?r!=null&&e.removeAttribute(`value`):ri(e,xr(n)):o===`number`&&e.value==t?ri(e,xr(e.value)):ri(e,xr(t)),i==null&&a!=null&&(e.defaultChecked=!!a),i!=null&&(e.checked=i&&typeof i!=`function`&&typeof i!=`symbol`),s!=null&&typeof s!=`function`&&typeof s!=`symbol`&&typeof s!=`boolean`?e.name=``+xr(s):e.removeAttribute(`name`)}function ni(e,t,n,r,i,a,o,s){if(a!=null&&typeof a!=`function`&&typeof a!=`symbol`&&typeof a!=`boolean`&&(e.type=a),t!=null||n!=null){if(!(a!==`submit`&&a!==`reset`||t!=null)){wr(e);return}n=n==null?``:``+xr(n),t=t==null?n:``+xr(t),s||t===e.value||(e.value=t),e.defaultValue=t}r??=i,r=typeof r!=`function`&&typeof r!=`symbol`&&!!r,e.checked=s?e.checked:!!r,e.defaultChecked=!!r,o!=null&&typeof o!=`function`&&typeof o!=`symbol`&&typeof o!=`boolean`&&(e.name=o),wr(e)}function ri(e,t){e.defaultValue!==``+t&&(e.defaultValue=``+t)}function ii(e,t,n,r){if(e=e.options,t){t={};for(var i=0;i<n.length;i++)t[`$`+n[i]]=!0;for(n=0;n<e.length;n++)i=t.hasOwnProperty(`$`+e[n].value),e[n].selected!==i&&(e[n].selected=i),i&&r&&(e[n].defaultSelected=!0)}else{for(n=``+xr(n),t=null,i=0;i<e.length;i++){if(e[i].value===n){e[i].selected=!0,r&&(e[i].defaultSelected=!0);return}t!==null||e[i].disabled||(t=e[i])}t!==null&&(t.selected=!0)}}function ai(e,t,n){t!=null&&((t=``+xr(t))!==e.value&&(e.value=t),n==null)?e.defaultValue!==t&&(e.defaultValue=t):e.defaultValue=n==null?``:``+xr(n)}function oi(e,t,n,r){if(t==null){if(r!=null){if(n!=null)throw Error(i(92));if(de(r)){if(1<r.length)throw Error(i(93));r=r[0]}n=r}t=n??=``}n=xr(t),e.defaultValue=n,(r=e.textContent)===n&&r!==``&&r!==null&&(e.value=r),wr(e)}function si(e,t){if(t){var n=e.firstChild;if(n&&n===e.lastChild&&n.nodeType===3){n.nodeValue=t;return}}e.textContent=t}var ci=new Set(`animationIterationCount aspectRatio borderImageOutset borderImageSlice borderImageWidth boxFlex boxFlexGroup boxOrdinalGroup columnCount columns flex flexGrow flexPositive flexShrink flexNegative flexOrder gridArea gridRow gridRowEnd gridRowSpan gridRowStart gridColumn gridColumnEnd gridColumnSpan gridColumnStart fontWeight lineClamp lineHeight opacity order orphans scale tabSize widows zIndex zoom fillOpacity floodOpacity stopOpacity strokeDasharray strokeDashoffset strokeMiterlimit strokeOpacity strokeWidth MozAnimationIterationCount MozBoxFlex MozBoxFlexGroup MozLineClamp msAnimationIterationCount msFlex msZoom msFlexGrow msFlexNegative msFlexOrder msFlexPositive msFlexShrink msGridColumn msGridColumnSpan msGridRow msGridRowSpan WebkitAnimationIterationCount WebkitBoxFlex WebKitBoxFlexGroup WebkitBoxOrdinalGroup WebkitColumnCount WebkitColumns WebkitFlex WebkitFlexGrow WebkitFlexPositive WebkitFlexShrink WebkitLineClamp`.split(` `));function li(e,t,n){var r=t.indexOf(`--`)===0;n==null||typeof n==`boolean`||n===``?r?e.setProperty(t,``):t===`float`?e.cssFloat=``:e[t]=``:r?e.setProperty(t,n):typeof n!=`number`||n===0||ci.has(t)?t===`float`?e.cssFloat=n:e[t]=(``+n).trim():e[t]=n+`px`}function ui(e,t,n){if(t!=null&&typeof t!=`object`)throw Error(i(62));if(e=e.style,n!=null){for(var r in n)!n.hasOwnProperty(r)||t!=null&&t.hasOwnProperty(r)||(r.indexOf(`--`)===0?e.setProperty(r,``):r===`float`?e.cssFloat=``:e[r]=``,B=!0);for(var a in t)r=t[a],t.hasOwnProperty(a)&&n[a]!==r&&(li(e,a,r),B=!0)}else for(var o in t)t.hasOwnProperty(o)&&li(e,o,t[o])}function di(e){if(e.indexOf(`-`)===-1)return!1;switch(e){case`annotation-xml`:case`color-profile`:case`font-face`:case`font-face-src`:case`font-face-uri`:case`font-face-format`:case`font-face-name`:case`missing-glyph`:return!1;default:return!0}}var fi=new Map([[`acceptCharset`,`accept-charset`],[`htmlFor`,`for`],[`httpEquiv`,`http-equiv`],[`crossOrigin`,`crossorigin`],[`accentHeight`,`accent-height`],[`alignmentBaseline`,`alignment-baseline`],[`arabicForm`,`arabic-form`],[`baselineShift`,`baseline-shift`],[`capHeight`,`cap-height`],[`clipPath`,`clip-path`],[`clipRule`,`clip-rule`],[`colorInterpolation`,`color-interpolation`],[`colorInterpolationFilters`,`color-interpolation-filters`],[`colorProfile`,`color-profile`],[`colorRendering`,`color-rendering`],[`dominantBaseline`,`dominant-baseline`],[`enableBackground`,`enable-background`],[`fillOpacity`,`fill-opacity`],[`fillRule`,`fill-rule`],[`floodColor`,`flood-color`],[`floodOpacity`,`flood-opacity`],[`fontFamily`,`font-family`],[`fontSize`,`font-size`],[`fontSizeAdjust`,`font-size-adjust`],[`fontStretch`,`font-stretch`],[`fontStyle`,`font-style`],[`fontVariant`,`font-variant`],[`fontWeight`,`font-weight`],[`glyphName`,`glyph-name`],[`glyphOrientationHorizontal`,`glyph-orientation-horizontal`],[`glyphOrientationVertical`,`glyph-orientation-vertical`],[`horizAdvX`,`horiz-adv-x`],[`horizOriginX`,`horiz-origin-x`],[`imageRendering`,`image-rendering`],[`letterSpacing`,`letter-spacing`],[`lightingColor`,`lighting-color`],[`markerEnd`,`marker-end`],[`markerMid`,`marker-mid`],[`markerStart`,`marker-start`],[`maskType`,`mask-type`],[`overlinePosition`,`overline-position`],[`overlineThickness`,`overline-thickness`],[`paintOrder`,`paint-order`],[`panose-1`,`panose-1`],[`pointerEvents`,`pointer-events`],[`renderingIntent`,`rendering-intent`],[`shapeRendering`,`shape-rendering`],[`stopColor`,`stop-color`],[`stopOpacity`,`stop-opacity`],[`strikethroughPosition`,`strikethrough-position`],[`strikethroughThickness`,`strikethrough-thickness`],[`strokeDasharray`,`stroke-dasharray`],[`strokeDashoffset`,`stroke-dashoffset`],[`strokeLinecap`,`stroke-linecap`],[`strokeLinejoin`,`stroke-linejoin`],[`strokeMiterlimit`,`stroke-miterlimit`],[`strokeOpacity`,`stroke-opacity`],[`strokeWidth`,`stroke-width`],[`textAnchor`,`text-anchor`],[`textDecoration`,`text-decoration`],[`textRendering`,`text-rendering`],[`transformOrigin`,`transform-origin`],[`underlinePosition`,`underline-position`],[`underlineThickness`,`underline-thickness`],[`unicodeBidi`,`unicode-bidi`],[`unicodeRange`,`unicode-range`],[`unitsPerEm`,`units-per-em`],[`vAlphabetic`,`v-alphabetic`],[`vHanging`,`v-hanging`],[`vIdeographic`,`v-ideographic`],[`vMathematical`,`v-mathematical`],[`vectorEffect`,`vector-effect`],[`vertAdvY`,`vert-adv-y`],[`vertOriginX`,`vert-origin-x`],[`vertOriginY`,`vert-origin-y`],[`wordSpacing`,`word-spacing`],[`writingMode`,`writing-mode`],[`xmlnsXlink`,`xmlns:xlink`],[`xHeight`,`x-height`]]),pi=/^[\u0000-\u001F ]*j[\r\n\t]*a[\r\n\t]*v[\r\n\t]*a[\r\n\t]*s[\r\n\t]*c[\r\n\t]*r[\r\n\t]*i[\r\n\t]*p[\r\n\t]*t[\r\n\t]*:/i;function mi(e){return pi.test(``+e)?`javascript:throw new Error('React has blocked a javascript: URL as a security precaution.')`:e}function hi(){}var gi=null;function _i(e){return(e=e.target||e.srcElement||window).correspondingUseElement&&(e=e.correspondingUseElement),e.nodeType===3?e.parentNode:e}var vi=null,yi=null;function bi(e){var t=ir(e);if(t&&(e=t.stateNode)){var n=e[Sn]||null;switch(e=t.stateNode,t.type){case`input`:if(ti(e,n.value,n.defaultValue,n.defaultValue,n.checked,n.defaultChecked,n.type,n.name),t=n.name,n.type===`radio`&&t!=null){for(n=e;n.parentNode;)n=n.parentNode;for(n=n.querySelectorAll(`input[name="`+ei(``+t)+`"][type="radio"]`),t=0;t<n.length;t++){var r=n[t];if(r!==e&&r.form===e.form){var a=r[Sn]||null;if(!a)throw Error(i(90));ti(r,a.value,a.defaultValue,a.defaultValue,a.checked,a.defaultChecked,a.type,a.name)}}for(t=0;t<n.length;t++)(r=n[t]).form===e.form&&Tr(r)}break;case`textarea`:ai(e,n.value,n.defaultValue);break;case`select`:(t=n.value)!=null&&ii(e,!!n.multiple,t,!1)}}}var xi=!1;function Si(e,t,n){if(xi)return e(t,n);xi=!0;try{return e(t)}finally{if(xi=!1,(vi!==null||yi!==null)&&(l4(),vi&&(t=vi,e=yi,yi=vi=null,bi(t),e)))for(t=0;t<e.length;t++)bi(e[t])}}function V(e,t){var n=e.stateNode;if(n===null)return null;var r=n[Sn]||null;if(r===null)return null;switch(n=r[t],t){case`onClick`:case`onClickCapture`:case`onDoubleClick`:case`onDoubleClickCapture`:case`onMouseDown`:case`onMouseDownCapture`:case`onMouseMove`:case`onMouseMoveCapture`:case`onMouseUp`:case`onMouseUpCapture`:case`onMouseEnter`:(r=!r.disabled)||(e=e.type,r=e!==`button`&&e!==`input`&&e!==`select`&&e!==`textarea`),e=!r;break;default:e=!1}if(e)return null;if(n&&typeof n!=`function`)throw Error(i(231,t,typeof n));return n}var Ci=typeof window<`u`&&window.document!==void 0&&window.document.createElement!==void 0,wi=!1;if(Ci)try{var Ti={};Object.defineProperty(Ti,"passive",{get:function(){wi=!0}}),window.addEventListener(`test`,Ti,Ti),window.removeEventListener(`test`,Ti,Ti)}catch{wi=!1}var Ei=null,ea=null,ta=null;function na(){if(ta)return ta;var e,t=ea,n=t.length,r,i=`value`in Ei?Ei.value:Ei.textContent,a=i.length;for(e=0;e<n&&t[e]===i[e];e++);var o=n-e;for(r=1;r<=o&&t[n-r]===i[a-r];r++);return ta=i.slice(e,1<r?1-r:void 0)}function ra(e){var t=e.keyCode;return`charCode`in e?(e=e.charCode)===0&&t===13&&(e=13):e=t,e===10&&(e=13),32<=e||e===13?e:0}function ia(){return!0}function aa(){return!1}function oa(e){function t(t,n,r,i,a){for(var o in this._reactName=t,this._targetInst=r,this.type=n,this.nativeEvent=i,this.target=a,this.currentTarget=null,e)e.hasOwnProperty(o)&&(t=e[o],this[o]=t?t(i):i[o]);return this.isDefaultPrevented=(i.defaultPrevented==null?!1===i.returnValue:i.defaultPrevented)?ia:aa,this.isPropagationStopped=aa,this}return w(t.prototype,{preventDefault:function(){this.defaultPrevented=!0;var e=this.nativeEvent;e&&(e.preventDefault?e.preventDefault():typeof e.returnValue!=`unknown`&&(e.returnValue=!1),this.isDefaultPrevented=ia)},stopPropagation:function(){var e=this.nativeEvent;e&&(e.stopPropagation?e.stopPropagation():typeof e.cancelBubble!=`unknown`&&(e.cancelBubble=!0),this.isPropagationStopped=ia)},persist:function(){},isPersistent:ia}),t}var sa={eventPhase:0,bubbles:0,cancelable:0,timeStamp:function(e){return e.timeStamp||Date.now()},defaultPrevented:0,isTrusted:0},ca=oa(sa),la=w({},sa,{view:0,detail:0}),ua=oa(la),da,fa,pa,ma=w({},la,{screenX:0,screenY:0,clientX:0,clientY:0,pageX:0,pageY:0,ctrlKey:0,shiftKey:0,altKey:0,metaKey:0,getModifierState:Ta,button:0,buttons:0,relatedTarget:function(e){return e.relatedTarget===void 0?e.fromElement===e.srcElement?e.toElement:e.fromElement:e.relatedTarget},movementX:function(e){return`movementX`in e?e.movementX:(e!==pa&&(pa&&e.type===`mousemove`?(da=e.screenX-pa.screenX,fa=e.screenY-pa.screenY):fa=da=0,pa=e),da)},movementY:function(e){return`movementY`in e?e.movementY:fa}}),ha=oa(ma),ga=oa(w({},ma,{dataTransfer:0})),_a=oa(w({},la,{relatedTarget:0})),va=oa(w({},sa,{animationName:0,elapsedTime:0,pseudoElement:0})),ya=oa(w({},sa,{clipboardData:function(e){return`clipboardData`in e?e.clipboardData:window.clipboardData}})),ba=oa(w({},sa,{data:0})),xa={Esc:`Escape`,Spacebar:` `,Left:`ArrowLeft`,Up:`ArrowUp`,Right:`ArrowRight`,Down:`ArrowDown`,Del:`Delete`,Win:`OS`,Menu:`ContextMenu`,Apps:`ContextMenu`,Scroll:`ScrollLock`,MozPrintableKey:`Unidentified`},Sa={8:`Backspace`,9:`Tab`,12:`Clear`,13:`Enter`,16:`Shift`,17:`Control`,18:`Alt`,19:`Pause`,20:`CapsLock`,27:`Escape`,32:` `,33:`PageUp`,34:`PageDown`,35:`End`,36:`Home`,37:`ArrowLeft`,38:`ArrowUp`,39:`ArrowRight`,40:`ArrowDown`,45:`Insert`,46:`Delete`,112:`F1`,113:`F2`,114:`F3`,115:`F4`,116:`F5`,117:`F6`,118:`F7`,119:`F8`,120:`F9`,121:`F10`,122:`F11`,123:`F12`,144:`NumLock`,145:`ScrollLock`,224:`Meta`},Ca={Alt:`altKey`,Control:`ctrlKey`,Meta:`metaKey`,Shift:`shiftKey`};function wa(e){var t=this.nativeEvent;return t.getModifierState?t.getModifierState(e):(e=Ca[e])?!!t[e]:!1}function Ta(){return wa}var Ea=oa(w({},la,{key:function(e){if(e.key){var t=xa[e.key]||e.key;if(t!==`Unidentified`)return t}return e.type===`keypress`?(e=ra(e))===13?`Enter`:String.fromCharCode(e):e.type===`keydown`||e.type===`keyup`?Sa[e.keyCode]||`Unidentified`:``},code:0,location:0,ctrlKey:0,shiftKey:0,altKey:0,metaKey:0,repeat:0,locale:0,getModifierState:Ta,charCode:function(e){return e.type===`keypress`?ra(e):0},keyCode:function(e){return e.type===`keydown`||e.type===`keyup`?e.keyCode:0},which:function(e){return e.type===`keypress`?ra(e):e.type===`keydown`||e.type===`keyup`?e.keyCode:0}})),eo=oa(w({},ma,{pointerId:0,width:0,height:0,pressure:0,tangentialPressure:0,tiltX:0,tiltY:0,twist:0,pointerType:0,isPrimary:0})),to=oa(w({},sa,{submitter:0})),no=oa(w({},la,{touches:0,targetTouches:0,changedTouches:0,altKey:0,metaKey:0,ctrlKey:0,shiftKey:0,getModifierState:Ta})),ro=oa(w({},sa,{propertyName:0,elapsedTime:0,pseudoElement:0})),io=oa(w({},ma,{deltaX:function(e){return`deltaX`in e?e.deltaX:`wheelDeltaX`in e?-e.wheelDeltaX:0},deltaY:function(e){return`deltaY`in e?e.deltaY:`wheelDeltaY`in e?-e.wheelDeltaY:`wheelDelta`in e?-e.wheelDelta:0},deltaZ:0,deltaMode:0})),ao=oa(w({},sa,{newState:0,oldState:0,source:0})),oo=[9,13,27,32],so=Ci&&`CompositionEvent`in window,co=null;Ci&&`documentMode`in document&&(co=document.documentMode);var lo=Ci&&`TextEvent`in window&&!co,uo=Ci&&(!so||co&&8<co&&11>=co),fo=` `,po=!1;function mo(e,t){switch(e){case`keyup`:return oo.indexOf(t.keyCode)!==-1;case`keydown`:return t.keyCode!==229;case`keypress`:case`mousedown`:case`focusout`:return!0;default:return!1}}function ho(e){return typeof(e=e.detail)==`object`&&`data`in e?e.data:null}var go=!1;function _o(e,t){switch(e){case`compositionend`:return ho(t);case`keypress`:return t.which===32?(po=!0,fo):null;case`textInput`:return(e=t.data)===fo&&po?null:e;default:return null}}function vo(e,t){if(go)return e===`compositionend`||!so&&mo(e,t)?(e=na(),ta=ea=Ei=null,go=!1,e):null;switch(e){case`paste`:return null;case`keypress`:if(!(t.ctrlKey||t.altKey||t.metaKey)||t.ctrlKey&&t.altKey){if(t.char&&1<t.char.length)return t.char;if(t.which)return String.fromCharCode(t.which)}return null;case`compositionend`:return uo&&t.locale!==`ko`?null:t.data;default:return null}}var yo={color:!0,date:!0,datetime:!0,"datetime-local":!0,email:!0,month:!0,number:!0,password:!0,range:!0,search:!0,tel:!0,text:!0,time:!0,url:!0,week:!0};function bo(e){var t=e&&e.nodeName&&e.nodeName.toLowerCase();return t===`input`?!!yo[e.type]:t===`textarea`}function xo(e,t,n,r){vi?yi?yi.push(r):yi=[r]:vi=r,t=h6(t,`onChange`),0<t.length&&(n=new ca(`onChange`,`change`,null,n,r),e.push({event:n,listeners:t}))}var So=null,Co=null;function wo(e){c6(e,0)}function To(e){if(Tr(ar(e)))return e}function Eo(e,t){if(e===`change`)return t}var es=!1;if(Ci){var ts;if(Ci){var ns=`oninput`in document;if(!ns){var rs=document.createElement(`div`);rs.setAttribute(`oninput`,`return;`),ns=typeof rs.oninput==`function`}ts=ns}else ts=!1;es=ts&&(!document.documentMode||9<document.documentMode)}function is(){So&&(So.detachEvent(`onpropertychange`,as),Co=So=null)}function as(e){if(e.propertyName===`value`&&To(Co)){var t=[];xo(t,Co,e,_i(e)),Si(wo,t)}}function os(e,t,n){e===`focusin`?(is(),So=t,Co=n,So.attachEvent(`onpropertychange`,as)):e===`focusout`&&is()}function ss(e){if(e===`selectionchange`||e===`keyup`||e===`keydown`)return To(Co)}function cs(e,t){if(e===`click`)return To(t)}function ls(e,t){if(e===`input`||e===`change`)return To(t)}var us=typeof Object.is==`function`?Object.is:function(e,t){return e===t&&(e!==0||1/e==1/t)||e!==e&&t!==t};function ds(e,t){if(us(e,t))return!0;if(typeof e!=`object`||!e||typeof t!=`object`||!t)return!1;var n=Object.keys(e),r=Object.keys(t);if(n.length!==r.length)return!1;for(r=0;r<n.length;r++){var i=n[r];if(!ot.call(t,i)||!us(e[i],t[i]))return!1}return!0}function fs(e){if((e||=typeof document<`u`?document:void 0)===void 0)return null;try{return e.activeElement||e.body}catch{return e.body}}function ps(e){for(;e&&e.firstChild;)e=e.firstChild;return e}function ms(e,t){var n=ps(e);e=0;for(var r;n;){if(n.nodeType===3){if(r=e+n.textContent.length,e<=t&&r>=t)return{node:n,offset:t-e};e=r}e:{for(;n;){if(n.nextSibling){n=n.nextSibling;break e}n=n.parentNode}n=void 0}n=ps(n)}}function hs(e,t){return e&&t?e===t?!0:e&&e.nodeType===3?!1:t&&t.nodeType===3?hs(e,t.parentNode):`contains`in e?e.contains(t):e.compareDocumentPosition?!!(e.compareDocumentPosition(t)&16):!1:!1}function gs(e){e=e!=null&&e.ownerDocument!=null&&e.ownerDocument.defaultView!=null?e.ownerDocument.defaultView:window;for(var t=fs(e.document);t instanceof e.HTMLIFrameElement;){try{var n=typeof t.contentWindow.location.href==`string`}catch{n=!1}if(n)e=t.contentWindow;else break;t=fs(e.document)}return t}function _s(e){var t=e&&e.nodeName&&e.nodeName.toLowerCase();return t&&(t===`input`&&(e.type===`text`||e.type===`search`||e.type===`tel`||e.type===`url`||e.type===`password`)||t===`textarea`||e.contentEditable===`true`)}var vs=Ci&&`documentMode`in document&&11>=document.documentMode,ys=null,bs=null,xs=null,Ss=!1;function Cs(e,t,n){var r=n.window===n?n.document:n.nodeType===9?n:n.ownerDocument;Ss||ys==null||ys!==fs(r)||(r=ys,`selectionStart`in r&&_s(r)?r={start:r.selectionStart,end:r.selectionEnd}:(r=(r.ownerDocument&&r.ownerDocument.defaultView||window).getSelection(),r={anchorNode:r.anchorNode,anchorOffset:r.anchorOffset,focusNode:r.focusNode,focusOffset:r.focusOffset}),xs&&ds(xs,r)||(xs=r,r=h6(bs,`onSelect`),0<r.length&&(t=new ca(`onSelect`,`select`,null,t,n),e.push({event:t,listeners:r}),t.target=ys)))}function ws(e,t){var n={};return n[e.toLowerCase()]=t.toLowerCase(),n[`Webkit`+e]=`webkit`+t,n[`Moz`+e]=`moz`+t,n}var Ts={animationend:ws(`Animation`,`AnimationEnd`),animationiteration:ws(`Animation`,`AnimationIteration`),animationstart:ws(`Animation`,`AnimationStart`),transitionrun:ws(`Transition`,`TransitionRun`),transitionstart:ws(`Transition`,`TransitionStart`),transitioncancel:ws(`Transition`,`TransitionCancel`),transitionend:ws(`Transition`,`TransitionEnd`)},Es={},ec={};Ci&&(ec=document.createElement(`div`).style,`AnimationEvent`in window||(delete Ts.animationend.animation,delete Ts.animationiteration.animation,delete Ts.animationstart.animation),`TransitionEvent`in window||delete Ts.transitionend.transition);function tc(e){if(Es[e])return Es[e];if(!Ts[e])return e;var t=Ts[e],n;for(n in t)if(t.hasOwnProperty(n)&&n in ec)return Es[e]=t[n];return e}var nc=tc(`animationend`),rc=tc(`animationiteration`),ic=tc(`animationstart`),ac=tc(`transitionrun`),oc=tc(`transitionstart`),sc=tc(`transitioncancel`),cc=tc(`transitionend`),lc=new Map,uc=`abort auxClick beforeToggle cancel canPlay canPlayThrough click close contextMenu copy cut drag dragEnd dragEnter dragExit dragLeave dragOver dragStart drop durationChange emptied encrypted ended error fullscreenChange fullscreenError gotPointerCapture input invalid keyDown keyPress keyUp load loadedData loadedMetadata loadStart lostPointerCapture mouseDown mouseMove mouseOut mouseOver mouseUp paste pause play playing pointerCancel pointerDown pointerMove pointerOut pointerOver pointerUp progress rateChange reset resize seeked seeking stalled submit suspend timeUpdate touchCancel touchEnd touchStart volumeChange scroll toggle touchMove waiting wheel`.split(` `);uc.push(`scrollEnd`);function dc(e,t){lc.set(e,t),dr(t,[e])}var fc=0;function pc(e,t){if(e.name!=null&&e.name!==`auto`)return e.name;if(t.autoName!==null)return t.autoName;e=_2.identifierPrefix;var n=fc++;return e=`_`+e+`t_`+n.toString(32)+`_`,t.autoName=e}function mc(e){if(e==null||typeof e==`string`)return e;var t=null,n=T2;if(n!==null)for(var r=0;r<n.length;r++){var i=e[n[r]];if(i!=null){if(i===`none`)return`none`;t=t==null?i:t+(` `+i)}}return t??e.default}function hc(e,t){return e=mc(e),(t=mc(t))==null?e===`auto`?null:e:t===`auto`?null:t}var gc=typeof reportError==`function`?reportError:function(e){if(typeof window==`object`&&typeof window.ErrorEvent==`function`){var t=new window.ErrorEvent(`error`,{bubbles:!0,cancelable:!0,message:typeof e==`object`&&e&&typeof e.message==`string`?String(e.message):String(e),error:e});if(!window.dispatchEvent(t))return}else if(typeof process==`object`&&typeof process.emit==`function`){process.emit(`uncaughtException`,e);return}console.error(e)},_c=[],vc=0,yc=0;function bc(){for(var e=vc,t=yc=vc=0;t<e;){var n=_c[t];_c[t++]=null;var r=_c[t];_c[t++]=null;var i=_c[t];_c[t++]=null;var a=_c[t];if(_c[t++]=null,r!==null&&i!==null){var o=r.pending;o===null?i.next=i:(i.next=o.next,o.next=i),r.pending=i}a!==0&&wc(n,i,a)}}function xc(e,t,n,r){_c[vc++]=e,_c[vc++]=t,_c[vc++]=n,_c[vc++]=r,yc|=r,e.lanes|=r,(e=e.alternate)!==null&&(e.lanes|=r)}function Sc(e,t,n,r){return xc(e,t,n,r),Tc(e)}function Cc(e,t){return xc(e,null,null,t),Tc(e)}function wc(e,t,n){e.lanes|=n;var r=e.alternate;r!==null&&(r.lanes|=n);for(var i=!1,a=e.return;a!==null;)a.childLanes|=n,(r=a.alternate)!==null&&(r.childLanes|=n),a.tag===22&&((e=a.stateNode)===null||e._visibility&1||(i=!0)),e=a,a=a.return;return e.tag===3?(a=e.stateNode,i&&t!==null&&(i=31-Ct(n),e=a.hiddenUpdates,(r=e[i])===null?e[i]=[t]:r.push(t),t.lane=n|536870912),a):null}function Tc(e){if(50<E2)throw E2=0,e4=null,Error(i(185));for(var t=e.return;t!==null;)e=t,t=e.return;return e.tag===3?e.stateNode:null}var Ec={};function el(e,t,n,r){this.tag=e,this.key=n,this.sibling=this.child=this.return=this.stateNode=this.type=this.elementType=null,this.index=0,this.refCleanup=this.ref=null,this.pendingProps=t,this.dependencies=this.memoizedState=this.updateQueue=this.memoizedProps=null,this.mode=r,this.subtreeFlags=this.flags=0,this.deletions=null,this.childLanes=this.lanes=0,this.alternate=null}function tl(e,t,n,r){return new el(e,t,n,r)}function nl(e){return!(!(e=e.prototype)||!e.isReactComponent)}function rl(e,t){var n=e.alternate;return n===null?(n=tl(e.tag,t,e.key,e.mode),n.elementType=e.elementType,n.type=e.type,n.stateNode=e.stateNode,n.alternate=e,e.alternate=n):(n.pendingProps=t,n.type=e.type,n.flags=0,n.subtreeFlags=0,n.deletions=null),n.flags=e.flags&0x47f00000,n.childLanes=e.childLanes,n.lanes=e.lanes,n.child=e.child,n.memoizedProps=e.memoizedProps,n.memoizedState=e.memoizedState,n.updateQueue=e.updateQueue,t=e.dependencies,n.dependencies=t===null?null:{lanes:t.lanes,firstContext:t.firstContext},n.sibling=e.sibling,n.index=e.index,n.ref=e.ref,n.refCleanup=e.refCleanup,n}function il(e,t){e.flags&=0x47f00002;var n=e.alternate;return n===null?(e.childLanes=0,e.lanes=t,e.child=null,e.subtreeFlags=0,e.memoizedProps=null,e.memoizedState=null,e.updateQueue=null,e.dependencies=null,e.stateNode=null):(e.childLanes=n.childLanes,e.lanes=n.lanes,e.child=n.child,e.subtreeFlags=0,e.deletions=null,e.memoizedProps=n.memoizedProps,e.memoizedState=n.memoizedState,e.updateQueue=n.updateQueue,e.type=n.type,t=n.dependencies,e.dependencies=t===null?null:{lanes:t.lanes,firstContext:t.firstContext}),e}function al(e,t,n,r,a,o){var s=0;if(typeof(r=e)==`function`)nl(r)&&(s=1);else if(typeof r==`string`)s=r5(e,n,ve.current)?26:e===`html`||e===`head`||e===`body`?27:5;else e:switch(r){case re:return e=tl(31,n,t,a),e.elementType=re,e.lanes=o,e;case O:return ol(n.children,a,o,t);case k:s=8,a|=24;break;case A:return e=tl(12,n,t,a|2),e.elementType=A,e.lanes=o,e;case N:return e=tl(13,n,t,a),e.elementType=N,e.lanes=o,e;case te:return e=tl(19,n,t,a),e.elementType=te,e.lanes=o,e;case ie:case ae:return e=a|32,e=tl(30,n,t,e),e.elementType=ae,e.lanes=o,e.stateNode={autoName:null,paired:null,clones:null,ref:null},e;default:if(typeof r==`object`&&r)switch(r.$$typeof){case M:s=10;break e;case j:s=9;break e;case ee:s=11;break e;case ne:s=14;break e;case P:s=16,r=null;break e}s=29,n=Error(i(130,e===null?`null`:typeof e,``)),r=null}return t=tl(s,n,t,a),t.elementType=e,t.type=r,t.lanes=o,t}function ol(e,t,n,r){return e=tl(7,e,r,t),e.lanes=n,e}function sl(e,t,n){return e=tl(6,e,null,t),e.lanes=n,e}function cl(e){var t=tl(18,null,null,0);return t.stateNode=e,t}function ll(e,t,n){return t=tl(4,e.children===null?[]:e.children,e.key,t),t.lanes=n,t.stateNode={containerInfo:e.containerInfo,pendingChildren:null,implementation:e.implementation},t}var ul=new WeakMap;function dl(e,t){if(typeof e==`object`&&e){var n=ul.get(e);return n===void 0?(t={value:e,source:t,stack:at(t)},ul.set(e,t),t):n}return{value:e,source:t,stack:at(t)}}var fl=[],pl=0,ml=null,hl=0,gl=[],_l=0,vl=null,yl=1,bl=``;function xl(e,t){fl[pl++]=hl,fl[pl++]=ml,ml=e,hl=t}function Sl(e,t,n){gl[_l++]=yl,gl[_l++]=bl,gl[_l++]=vl,vl=e;var r=yl;e=bl;var i=32-Ct(r)-1;r&=~(1<<i),n+=1;var a=32-Ct(t)+i;if(30<a){var o=i-i%5;a=(r&(1<<o)-1).toString(32),r>>=o,i-=o,yl=1<<32-Ct(t)+i|n<<i|r,bl=a+e}else yl=1<<a|n<<i|r,bl=e}function Cl(e){e.return!==null&&(xl(e,1),Sl(e,1,0))}function wl(e){for(;e===ml;)ml=fl[--pl],fl[pl]=null,hl=fl[--pl],fl[pl]=null;for(;e===vl;)vl=gl[--_l],gl[_l]=null,bl=gl[--_l],gl[_l]=null,yl=gl[--_l],gl[_l]=null}function Tl(e,t){gl[_l++]=yl,gl[_l++]=bl,gl[_l++]=vl,yl=t.id,bl=t.overflow,vl=e}var El=null,eu=null,H=!1,tu=null,nu=!1,ru=Error(i(519));function iu(e){throw uu(dl(Error(i(418,1<arguments.length&&arguments[1]!==void 0&&arguments[1]?`text`:`HTML`,``)),e)),ru}function au(e){var t=e.stateNode,n=e.type,r=e.memoizedProps;switch(t[xn]=e,t[Sn]=r,n){case`dialog`:Q(`cancel`,t),Q(`close`,t);break;case`iframe`:case`object`:case`embed`:Q(`load`,t);break;case`video`:case`audio`:for(n=0;n<o6.length;n++)Q(o6[n],t);break;case`source`:Q(`error`,t);break;case`img`:case`image`:case`link`:Q(`error`,t),Q(`load`,t);break;case`details`:Q(`toggle`,t);break;case`input`:Q(`invalid`,t),ni(t,r.value,r.defaultValue,r.checked,r.defaultChecked,r.type,r.name,!0);break;case`select`:Q(`invalid`,t);break;case`textarea`:Q(`invalid`,t),oi(t,r.value,r.defaultValue,r.children)}typeof(n=r.children)!=`string`&&typeof n!=`number`&&typeof n!=`bigint`||t.textContent===``+n||!0===r.suppressHydrationWarning||x6(t.textContent,n)?(r.popover!=null&&(Q(`beforetoggle`,t),Q(`toggle`,t)),r.onScroll!=null&&Q(`scroll`,t),r.onScrollEnd!=null&&Q(`scrollend`,t),r.onClick!=null&&(t.onclick=hi),t=!0):t=!1,t||iu(e,!0)}function ou(e){for(El=e.return;El;)switch(El.tag){case 5:case 31:case 13:nu=!1;return;case 27:case 3:nu=!0;return;default:El=El.return}}function su(e){if(e!==El)return!1;if(!H)return ou(e),H=!0,!1;var t=e.tag,n;if((n=t!==3&&t!==27)&&((n=t===5)&&(n=e.type,n=n===`form`||n===`button`||sb(e.type,e.memoizedProps)),n=!n),n&&eu&&iu(e),ou(e),t===13){if(e=e.memoizedState,!(e=e===null?null:e.dehydrated))throw Error(i(317));eu=ix(e)}else if(t===31){if(e=e.memoizedState,!(e=e===null?null:e.dehydrated))throw Error(i(317));eu=ix(e)}else t===27?(t=eu,hb(e.type)?(e=rx,rx=null,eu=e):eu=t):eu=El?nx(e.stateNode.nextSibling):null;return!0}function cu(){eu=El=null,H=!1}function lu(){var e=tu;return e!==null&&(l2===null?l2=e:l2.push.apply(l2,e),tu=null),e}function uu(e){tu===null?tu=[e]:tu.push(e)}var du=he(null),fu=null,pu=null;function mu(e,t,n){_e(du,t._currentValue),t._currentValue=n}function hu(e){e._currentValue=du.current,ge(du)}function gu(e,t,n){for(;e!==null;){var r=e.alternate;if((e.childLanes&t)===t?r!==null&&(r.childLanes&t)!==t&&(r.childLanes|=t):(e.childLanes|=t,r!==null&&(r.childLanes|=t)),e===n)break;e=e.return}}function _u(e,t,n,r){var a=e.child;for(a!==null&&(a.return=e);a!==null;){var o=a.dependencies;if(o!==null){var s=a.child;o=o.firstContext;e:for(;o!==null;){var c=o;o=a;for(var l=0;l<t.length;l++)if(c.context===t[l]){o.lanes|=n,(c=o.alternate)!==null&&(c.lanes|=n),gu(o.return,n,e),r||(s=null);break e}o=c.next}}else if(a.tag===18){if((s=a.return)===null)throw Error(i(341));s.lanes|=n,(o=s.alternate)!==null&&(o.lanes|=n),gu(s,n,e),s=null}else a.tag===13&&a.memoizedState!==null&&a.memoizedState.dehydrated===null?(a.lanes|=n,(s=a.alternate)!==null&&(s.lanes|=n),gu(a.return,n,e),s=a.child,s=s===null?null:s.sibling):s=a.child;if(s!==null)s.return=a;else for(s=a;s!==null;){if(s===e){s=null;break}if((a=s.sibling)!==null){a.return=s.return,s=a;break}s=s.return}a=s}}function vu(e,t,n,r){e=null;for(var a=t,o=!1;a!==null;){if(!o){if(a.flags&524288)o=!0;else if(a.flags&262144)break}if(a.tag===10){var s=a.alternate;if(s===null)throw Error(i(387));if((s=s.memoizedProps)!==null){var c=a.type;us(a.pendingProps.value,s.value)||(e===null?e=[c]:e.push(c))}}else if(a===xe.current){if((s=a.alternate)===null)throw Error(i(387));s.memoizedState.memoizedState!==a.memoizedState.memoizedState&&(e===null?e=[_5]:e.push(_5))}a=a.return}return e!==null&&_u(t,e,n,r),t.flags|=262144,e!==null}function yu(e){for(e=e.firstContext;e!==null;){if(!us(e.context._currentValue,e.memoizedValue))return!0;e=e.next}return!1}function bu(e){fu=e,pu=null,(e=e.dependencies)!==null&&(e.firstContext=null)}function xu(e){return Cu(fu,e)}function Su(e,t){return fu===null&&bu(e),Cu(e,t)}function Cu(e,t){var n=t._currentValue;if(t={context:t,memoizedValue:n,next:null},pu===null){if(e===null)throw Error(i(308));pu=t,e.dependencies={lanes:0,firstContext:t},e.flags|=524288}else pu=pu.next=t;return n}var wu=typeof AbortController<`u`?AbortController:function(){var e=[],t=this.signal={aborted:!1,addEventListener:function(t,n){e.push(n)}};this.abort=function(){t.aborted=!0,e.forEach(function(e){return e()})}},Tu=t.unstable_scheduleCallback,Eu=t.unstable_NormalPriority,ed={$$typeof:M,Consumer:null,Provider:null,_currentValue:null,_currentValue2:null,_threadCount:0};function td(){return{controller:new wu,data:new Map,refCount:0}}function nd(e){e.refCount--,e.refCount===0&&Tu(Eu,function(){e.controller.abort()})}function rd(e,t){if(e.pendingLanes&4194048){var n=e.transitionTypes;for(n===null&&(n=e.transitionTypes=[]),e=0;e<t.length;e++){var r=t[e];n.indexOf(r)===-1&&n.push(r)}}}var id=null,ad=null,od=0,sd=0,cd=null;function ld(e,t){if(ad===null){var n=ad=[];od=0,sd=t6(),cd={status:`pending`,value:void 0,then:function(e){n.push(e)}}}return od++,t.then(ud,ud),t}function ud(){if(--od===0&&(id=null,ad!==null)){cd!==null&&(cd.status=`fulfilled`);var e=ad;ad=null,sd=0,cd=null;for(var t=0;t<e.length;t++)(0,e[t])()}}function dd(e,t){var n=[],r={status:`pending`,value:null,reason:null,then:function(e){n.push(e)}};return e.then(function(){r.status=`fulfilled`,r.value=t;for(var e=0;e<n.length;e++)(0,n[e])(t)},function(e){for(r.status=`rejected`,r.reason=e,e=0;e<n.length;e++)(0,n[e])(void 0)}),r}var fd=I.S;I.S=function(e,t){if(f2=dt(),typeof t==`object`&&t&&typeof t.then==`function`&&ld(e,t),id!==null)for(var n=h3;n!==null;)rd(n,id),n=n.next;if((n=e.types)!==null){for(var r=h3;r!==null;)rd(r,n),r=r.next;if(sd!==0){(r=id)===null&&(r=id=[]);for(var i=0;i<n.length;i++){var a=n[i];r.indexOf(a)===-1&&r.push(a)}}}fd!==null&&fd(e,t)};var pd=he(null);function md(){var e=pd.current;return e===null?Cy.pooledCache:e}function hd(e,t){t===null?_e(pd,pd.current):_e(pd,t.pool)}function gd(){var e=md();return e===null?null:{parent:ed._currentValue,pool:e}}var _d=Error(i(460)),vd=Error(i(474)),yd=Error(i(542)),bd={then:function(){}};function xd(e){return(e=e.status)===`fulfilled`||e===`rejected`}function Sd(e,t,n){switch((n=e[n])===void 0?e.push(t):n!==t&&(t.then(hi,hi),t=n),t.status){case`fulfilled`:return t.value;case`rejected`:throw e=t.reason,Ed(e),e===void 0&&!(`reason`in t)?Error(i(600)):e;default:if(typeof t.status==`string`)t.then(hi,hi);else{if((e=Cy)!==null&&100<e.shellSuspendCounter)throw Error(i(482));e=t,e.status=`pending`,e.then(function(e){if(t.status===`pending`){var n=t;n.status=`fulfilled`,n.value=e}},function(e){if(t.status===`pending`){var n=t;n.status=`rejected`,n.reason=e}})}switch(t.status){case`fulfilled`:return t.value;case`rejected`:throw e=t.reason,Ed(e),e}throw wd=t,_d}}function Cd(e){try{return(0,e._init)(e._payload)}catch(e){throw typeof e==`object`&&e&&typeof e.then==`function`?(wd=e,_d):e}}var wd=null;function Td(){if(wd===null)throw Error(i(459));var e=wd;return wd=null,e}function Ed(e){if(e===_d||e===yd)throw Error(i(483))}var ef=null,tf=0;function nf(e){var t=tf;return tf+=1,ef===null&&(ef=[]),Sd(ef,e,t)}function rf(e,t){t=t.props.ref,e.ref=t===void 0?null:t}function af(e,t){throw t.$$typeof===T?Error(i(525)):(e=Object.prototype.toString.call(t),Error(i(31,e===`[object Object]`?`object with keys {`+Object.keys(t).join(`, `)+`}`:e)))}function of(e){function t(t,n){if(e){var r=t.deletions;r===null?(t.deletions=[n],t.flags|=16):r.push(n)}}function n(n,r){if(!e)return null;for(;r!==null;)t(n,r),r=r.sibling;return null}function r(e){for(var t=new Map;e!==null;)e.key===null?t.set(e.index,e):t.set(e.key,e),e=e.sibling;return t}function a(e,t){return e=rl(e,t),e.index=0,e.sibling=null,e}function o(t,n,r){return t.index=r,e?(r=t.alternate)===null?(t.flags|=0x8000002,n):(r=r.index)<n?(t.flags|=2,n):r:(t.flags|=1048576,n)}function s(t){return e&&t.alternate===null&&(t.flags|=0x8000002),t}function c(e,t,n,r){return t===null||t.tag!==6?(t=sl(n,e.mode,r),t.return=e,t):(t=a(t,n),t.return=e,t)}function l(e,t,n,r){var i=n.type;return i===O?(e=d(e,t,n.props.children,r,n.key),rf(e,n),e):t!==null&&(t.elementType===i||typeof i==`object`&&i&&i.$$typeof===P&&Cd(i)===t.type)?(t=a(t,n.props),rf(t,n),t.return=e,t):(t=al(n.type,n.key,n.props,null,e.mode,r),rf(t,n),t.return=e,t)}function u(e,t,n,r){return t===null||t.tag!==4||t.stateNode.containerInfo!==n.containerInfo||t.stateNode.implementation!==n.implementation?(t=ll(n,e.mode,r),t.return=e,t):(t=a(t,n.children||[]),t.return=e,t)}function d(e,t,n,r,i){return t===null||t.tag!==7?(t=ol(n,e.mode,r,i),t.return=e,t):(t=a(t,n),t.return=e,t)}function f(e,t,n){if(typeof t==`string`&&t!==``||typeof t==`number`||typeof t==`bigint`)return t=sl(``+t,e.mode,n),t.return=e,t;if(typeof t==`object`&&t){switch(t.$$typeof){case E:return n=al(t.type,t.key,t.props,null,e.mode,n),rf(n,t),n.return=e,n;case D:return t=ll(t,e.mode,n),t.return=e,t;case P:return t=Cd(t),f(e,t,n)}if(de(t)||ce(t))return t=ol(t,e.mode,n,null),t.return=e,t;if(typeof t.then==`function`)return f(e,nf(t),n);if(t.$$typeof===M)return f(e,Su(e,t),n);af(e,t)}return null}function p(e,t,n,r){var i=t===null?null:t.key;if(typeof n==`string`&&n!==``||typeof n==`number`||typeof n==`bigint`)return i===null?c(e,t,``+n,r):null;if(typeof n==`object`&&n){switch(n.$$typeof){case E:return n.key===i?l(e,t,n,r):null;case D:return n.key===i?u(e,t,n,r):null;case P:return n=Cd(n),p(e,t,n,r)}if(de(n)||ce(n))return i===null?d(e,t,n,r,null):null;if(typeof n.then==`function`)return p(e,t,nf(n),r);if(n.$$typeof===M)return p(e,t,Su(e,n),r);af(e,n)}return null}function m(e,t,n,r,i){if(typeof r==`string`&&r!==``||typeof r==`number`||typeof r==`bigint`)return e=e.get(n)||null,c(t,e,``+r,i);if(typeof r==`object`&&r){switch(r.$$typeof){case E:return e=e.get(r.key===null?n:r.key)||null,l(t,e,r,i);case D:return e=e.get(r.key===null?n:r.key)||null,u(t,e,r,i);case P:return r=Cd(r),m(e,t,n,r,i)}if(de(r)||ce(r))return e=e.get(n)||null,d(t,e,r,i,null);if(typeof r.then==`function`)return m(e,t,n,nf(r),i);if(r.$$typeof===M)return m(e,t,n,Su(t,r),i);af(t,r)}return null}function h(i,a,s,c){for(var l=null,u=null,d=a,h=a=0,g=null;d!==null&&h<s.length;h++){d.index>h?(g=d,d=null):g=d.sibling;var _=p(i,d,s[h],c);if(_===null){d===null&&(d=g);break}e&&d&&_.alternate===null&&t(i,d),a=o(_,a,h),u===null?l=_:u.sibling=_,u=_,d=g}if(h===s.length)return n(i,d),H&&xl(i,h),l;if(d===null){for(;h<s.length;h++)(d=f(i,s[h],c))!==null&&(a=o(d,a,h),u===null?l=d:u.sibling=d,u=d);return H&&xl(i,h),l}for(d=r(d);h<s.length;h++)(g=m(d,i,h,s[h],c))!==null&&(e&&(_=g.alternate)!==null&&d.delete(_.key===null?h:_.key),a=o(g,a,h),u===null?l=g:u.sibling=g,u=g);return e&&d.forEach(function(e){return t(i,e)}),H&&xl(i,h),l}function g(a,s,c,l){if(c==null)throw Error(i(151));for(var u=null,d=null,h=s,g=s=0,_=null,v=c.next();h!==null&&!v.done;g++,v=c.next()){h.index>g?(_=h,h=null):_=h.sibling;var y=p(a,h,v.value,l);if(y===null){h===null&&(h=_);break}e&&h&&y.alternate===null&&t(a,h),s=o(y,s,g),d===null?u=y:d.sibling=y,d=y,h=_}if(v.done)return n(a,h),H&&xl(a,g),u;if(h===null){for(;!v.done;g++,v=c.next())(v=f(a,v.value,l))!==null&&(s=o(v,s,g),d===null?u=v:d.sibling=v,d=v);return H&&xl(a,g),u}for(h=r(h);!v.done;g++,v=c.next())(v=m(h,a,g,v.value,l))!==null&&(e&&(_=v.alternate)!==null&&h.delete(_.key===null?g:_.key),s=o(v,s,g),d===null?u=v:d.sibling=v,d=v);return e&&h.forEach(function(e){return t(a,e)}),H&&xl(a,g),u}function _(e,r,o,c){if(typeof o==`object`&&o&&o.type===O&&o.key===null&&o.props.ref===void 0&&(o=o.props.children),typeof o==`object`&&o){switch(o.$$typeof){case E:e:{for(var l=o.key;r!==null;){if(r.key===l){if((l=o.type)===O){if(r.tag===7){n(e,r.sibling),c=a(r,o.props.children),rf(c,o),c.return=e,e=c;break e}}else if(r.elementType===l||typeof l==`object`&&l&&l.$$typeof===P&&Cd(l)===r.type){n(e,r.sibling),c=a(r,o.props),rf(c,o),c.return=e,e=c;break e}n(e,r);break}t(e,r),r=r.sibling}o.type===O?(c=ol(o.props.children,e.mode,c,o.key),rf(c,o),c.return=e,e=c):(c=al(o.type,o.key,o.props,null,e.mode,c),rf(c,o),c.return=e,e=c)}return s(e);case D:e:{for(l=o.key;r!==null;){if(r.key===l){if(r.tag===4&&r.stateNode.containerInfo===o.containerInfo&&r.stateNode.implementation===o.implementation){n(e,r.sibling),c=a(r,o.children||[]),c.return=e,e=c;break e}n(e,r);break}t(e,r),r=r.sibling}c=ll(o,e.mode,c),c.return=e,e=c}return s(e);case P:return o=Cd(o),_(e,r,o,c)}if(de(o))return h(e,r,o,c);if(ce(o)){if(typeof(l=ce(o))!=`function`)throw Error(i(150));return o=l.call(o),g(e,r,o,c)}if(typeof o.then==`function`)return _(e,r,nf(o),c);if(o.$$typeof===M)return _(e,r,Su(e,o),c);af(e,o)}return typeof o==`string`&&o!==``||typeof o==`number`||typeof o==`bigint`?(o=``+o,r!==null&&r.tag===6?(n(e,r.sibling),c=a(r,o),c.return=e,e=c):(n(e,r),c=sl(o,e.mode,c),c.return=e,e=c),s(e)):n(e,r)}return function(e,t,n,r){try{tf=0;var i=_(e,t,n,r);return ef=null,i}catch(t){if(t===_d||t===yd)throw t;var a=tl(29,t,null,e.mode);return a.lanes=r,a.return=e,a}}}var sf=of(!0),cf=of(!1),lf=!1;function uf(e){e.updateQueue={baseState:e.memoizedState,firstBaseUpdate:null,lastBaseUpdate:null,shared:{pending:null,lanes:0,hiddenCallbacks:null},callbacks:null}}function df(e,t){e=e.updateQueue,t.updateQueue===e&&(t.updateQueue={baseState:e.baseState,firstBaseUpdate:e.firstBaseUpdate,lastBaseUpdate:e.lastBaseUpdate,shared:e.shared,callbacks:null})}function ff(e){return{lane:e,tag:0,payload:null,callback:null,next:null}}function pf(e,t,n){var r=e.updateQueue;if(r===null)return null;if(r=r.shared,q&2){var i=r.pending;return i===null?t.next=t:(t.next=i.next,i.next=t),r.pending=t,t=Tc(e),wc(e,null,n),t}return xc(e,r,t,n),Tc(e)}function mf(e,t,n){if((t=t.updateQueue)!==null&&(t=t.shared,n&4194048)){var r=t.lanes;r&=e.pendingLanes,n|=r,t.lanes=n,mn(e,n)}}function hf(e,t){var n=e.updateQueue,r=e.alternate;if(r!==null&&(r=r.updateQueue,n===r)){var i=null,a=null;if((n=n.firstBaseUpdate)!==null){do{var o={lane:n.lane,tag:n.tag,payload:n.payload,callback:null,next:null};a===null?i=a=o:a=a.next=o,n=n.next}while(n!==null);a===null?i=a=t:a=a.next=t}else i=a=t;n={baseState:r.baseState,firstBaseUpdate:i,lastBaseUpdate:a,shared:r.shared,callbacks:r.callbacks},e.updateQueue=n}else(e=n.lastBaseUpdate)===null?n.firstBaseUpdate=t:e.next=t,n.lastBaseUpdate=t}var gf=!1;function _f(){if(gf){var e=cd;if(e!==null)throw e}}function vf(e,t,n,r){gf=!1;var i=e.updateQueue;lf=!1;var a=i.firstBaseUpdate,o=i.lastBaseUpdate,s=i.shared.pending;if(s!==null){i.shared.pending=null;var c=s,l=c.next;c.next=null,o===null?a=l:o.next=l,o=c;var u=e.alternate;u!==null&&(u=u.updateQueue,(s=u.lastBaseUpdate)!==o&&(s===null?u.firstBaseUpdate=l:s.next=l,u.lastBaseUpdate=c))}if(a!==null){var d=i.baseState;o=0,u=l=c=null,s=a;do{var f=s.lane&-536870913,p=f!==s.lane;if(p?(Y&f)===f:(r&f)===f){f!==0&&f===sd&&(gf=!0),u!==null&&(u=u.next={lane:0,tag:s.tag,payload:s.payload,callback:null,next:null});e:{var m=e,h=s;f=t;var g=n;switch(h.tag){case 1:if(typeof(m=h.payload)==`function`){d=m.call(g,d,f);break e}d=m;break e;case 3:m.flags=m.flags&-65537|128;case 0:if(m=h.payload,(f=typeof m==`function`?m.call(g,d,f):m)==null)break e;d=w({},d,f);break e;case 2:lf=!0}}(f=s.callback)!==null&&(e.flags|=64,p&&(e.flags|=8192),(p=i.callbacks)===null?i.callbacks=[f]:p.push(f))}else p={lane:f,tag:s.tag,payload:s.payload,callback:s.callback,next:null},u===null?(l=u=p,c=d):u=u.next=p,o|=f;if((s=s.next)===null){if((s=i.shared.pending)===null)break;p=s,s=p.next,p.next=null,i.lastBaseUpdate=p,i.shared.pending=null}}while(1);u===null&&(c=d),i.baseState=c,i.firstBaseUpdate=l,i.lastBaseUpdate=u,a===null&&(i.shared.lanes=0),r2|=o,e.lanes=o,e.memoizedState=d}}function yf(e,t){if(typeof e!=`function`)throw Error(i(191,e));e.call(t)}function bf(e,t){var n=e.callbacks;if(n!==null)for(e.callbacks=null,e=0;e<n.length;e++)yf(n[e],t)}var xf=he(null),Sf=he(0);function Cf(e,t){e=t2,_e(Sf,e),_e(xf,t),t2=e|t.baseLanes}function wf(){_e(Sf,t2),_e(xf,xf.current)}function Tf(){t2=Sf.current,ge(xf),ge(Sf)}var Ef=he(null),ep=null;function tp(e){var t=e.alternate;_e(op,op.current&1),_e(Ef,e),ep===null&&(t===null||xf.current!==null||t.memoizedState!==null)&&(ep=e)}function np(e){_e(op,op.current),_e(Ef,e),ep===null&&(ep=e)}function rp(e){e.tag===22?(_e(op,op.current),_e(Ef,e),ep===null&&(ep=e)):ip()}function ip(){_e(op,op.current),_e(Ef,Ef.current)}function ap(e){ge(Ef),ep===e&&(ep=null),ge(op)}var op=he(0);function sp(e,t){_e(Ef,Ef.current),_e(op,t)}function cp(e){ge(op),ge(Ef),ep===e&&(ep=null)}function lp(e){for(var t=e;t!==null;){if(t.tag===13){var n=t.memoizedState;if(n!==null&&((n=n.dehydrated)===null||E8(n)||ex(n)))return t}else if(t.tag===19&&t.memoizedProps.revealOrder!==`independent`){if(t.flags&128)return t}else if(t.child!==null){t.child.return=t,t=t.child;continue}if(t===e)break;for(;t.sibling===null;){if(t.return===null||t.return===e)return null;t=t.return}t.sibling.return=t.return,t=t.sibling}return null}var up=0,U=null,W=null,dp=null,fp=!1,pp=!1,mp=!1,hp=0,gp=0,_p=null,vp=0;function yp(){throw Error(i(321))}function bp(e,t){if(t===null)return!1;for(var n=0;n<t.length&&n<e.length;n++)if(!us(e[n],t[n]))return!1;return!0}function xp(e,t,n,r,i,a){return up=a,U=t,t.memoizedState=null,t.updateQueue=null,t.lanes=0,I.H=e===null||e.memoizedState===null?dg:fg,mp=!1,a=n(r,i),mp=!1,pp&&(a=Cp(t,n,r,i)),Sp(e),a}function Sp(e){I.H=ug;var t=W!==null&&W.next!==null;if(up=0,dp=W=U=null,fp=!1,gp=0,_p=null,t)throw Error(i(300));e===null||n_||(e=e.dependencies)!==null&&yu(e)&&(n_=!0)}function Cp(e,t,n,r){U=e;var a=0;do{if(pp&&(_p=null),gp=0,pp=!1,25<=a)throw Error(i(301));if(a+=1,dp=W=null,e.updateQueue!=null){var o=e.updateQueue;o.lastEffect=null,o.events=null,o.stores=null,o.memoCache!=null&&(o.memoCache.index=0)}I.H=pg,o=t(n,r)}while(pp);return o}function wp(){var e=I.H,t=e.useState()[0];return t=typeof t.then==`function`?im(t):t,e=e.useState()[0],(W===null?null:W.memoizedState)!==e&&(U.flags|=1024),t}function Tp(){var e=hp!==0;return hp=0,e}function Ep(e,t,n){t.updateQueue=e.updateQueue,t.flags&=-2053,e.lanes&=~n}function em(e){if(fp){for(e=e.memoizedState;e!==null;){var t=e.queue;t!==null&&(t.pending=null),e=e.next}fp=!1}up=0,dp=W=U=null,pp=!1,gp=hp=0,_p=null}function tm(){var e={memoizedState:null,baseState:null,baseQueue:null,queue:null,next:null};return dp===null?U.memoizedState=dp=e:dp=dp.next=e,dp}function nm(){if(W===null){var e=U.alternate;e=e===null?null:e.memoizedState}else e=W.next;var t=dp===null?U.memoizedState:dp.next;if(t!==null)dp=t,W=e;else{if(e===null)throw U.alternate===null?Error(i(467)):Error(i(310));W=e,e={memoizedState:W.memoizedState,baseState:W.baseState,baseQueue:W.baseQueue,queue:W.queue,next:null},dp===null?U.memoizedState=dp=e:dp=dp.next=e}return dp}function rm(){return{lastEffect:null,events:null,stores:null,memoCache:null}}function im(e){var t=gp;return gp+=1,_p===null&&(_p=[]),e=Sd(_p,e,t),t=U,(dp===null?t.memoizedState:dp.next)===null&&(t=t.alternate,I.H=t===null||t.memoizedState===null?dg:fg),e}function am(e){if(typeof e==`object`&&e){if(typeof e.then==`function`)return im(e);if(e.$$typeof===oe)return;if(e.$$typeof===M)return xu(e)}throw Error(i(438,String(e)))}function om(e){var t=null,n=U.updateQueue;if(n!==null&&(t=n.memoCache),t==null){var r=U.alternate;r!==null&&(r=r.updateQueue)!==null&&(r=r.memoCache)!=null&&(t={data:r.data.map(function(e){return e.slice()}),index:0})}if(t??={data:[],index:0},n===null&&(n=rm(),U.updateQueue=n),n.memoCache=t,(n=t.data[t.index])===void 0)for(n=t.data[t.index]=Array(e),r=0;r<e;r++)n[r]=F;return t.index++,n}function sm(e,t){return typeof t==`function`?t(e):t}function cm(e){return lm(nm(),W,e)}function lm(e,t,n){var r=e.queue;if(r===null)throw Error(i(311));r.lastRenderedReducer=n;var a=e.baseQueue,o=r.pending;if(o!==null){if(a!==null){var s=a.next;a.next=o.next,o.next=s}t.baseQueue=a=o,r.pending=null}if(o=e.baseState,a===null)e.memoizedState=o;else{t=a.next;var c=s=null,l=null,u=t,d=!1;do{var f=u.lane&-536870913;if(f===u.lane?(up&f)===f:(Y&f)===f){var p=u.revertLane;if(p===0)l!==null&&(l=l.next={lane:0,revertLane:0,gesture:null,action:u.action,hasEagerState:u.hasEagerState,eagerState:u.eagerState,next:null}),f===sd&&(d=!0);else if((up&p)===p){u=u.next,p===sd&&(d=!0);continue}else f={lane:0,revertLane:u.revertLane,gesture:null,action:u.action,hasEagerState:u.hasEagerState,eagerState:u.eagerState,next:null},l===null?(c=l=f,s=o):l=l.next=f,U.lanes|=p,r2|=p;f=u.action,mp&&n(o,f),o=u.hasEagerState?u.eagerState:n(o,f)}else p={lane:f,revertLane:u.revertLane,gesture:u.gesture,action:u.action,hasEagerState:u.hasEagerState,eagerState:u.eagerState,next:null},l===null?(c=l=p,s=o):l=l.next=p,U.lanes|=f,r2|=f;u=u.next}while(u!==null&&u!==t);if(l===null?s=o:l.next=c,!us(o,e.memoizedState)&&(n_=!0,d&&(n=cd)!==null))throw n;e.memoizedState=o,e.baseState=s,e.baseQueue=l,r.lastRenderedState=o}return a===null&&(r.lanes=0),[e.memoizedState,r.dispatch]}function um(e){var t=nm(),n=t.queue;if(n===null)throw Error(i(311));n.lastRenderedReducer=e;var r=n.dispatch,a=n.pending,o=t.memoizedState;if(a!==null){n.pending=null;var s=a=a.next;do o=e(o,s.action),s=s.next;while(s!==a);us(o,t.memoizedState)||(n_=!0),t.memoizedState=o,t.baseQueue===null&&(t.baseState=o),n.lastRenderedState=o}return[o,r]}function dm(e,t,n){var r=U,a=nm(),o=H;if(o){if(n===void 0)throw Error(i(407));n=n()}else n=t();var s=!us((W||a).memoizedState,n);if(s&&(a.memoizedState=n,n_=!0),a=a.queue,lh(mm.bind(null,r,a,e),[e]),e=a.getSnapshot!==t||s||dp!==null&&!!(dp.memoizedState.tag&1),ih(e?9:8,{destroy:void 0},pm.bind(null,r,a,n,t),null),e){if(r.flags|=2048,Cy===null)throw Error(i(349));o||up&127||fm(r,t,n)}return n}function fm(e,t,n){e.flags|=16384,e={getSnapshot:t,value:n},(t=U.updateQueue)===null?(t=rm(),U.updateQueue=t,t.stores=[e]):(n=t.stores)===null?t.stores=[e]:n.push(e)}function pm(e,t,n,r){t.value=n,t.getSnapshot=r,hm(t)&&gm(e)}function mm(e,t,n){return n(function(){hm(t)&&gm(e)})}function hm(e){var t=e.getSnapshot;e=e.value;try{var n=t();return!us(e,n)}catch{return!0}}function gm(e){var t=Cc(e,2);t!==null&&i4(t,e,2)}function _m(e){var t=tm();if(typeof e==`function`){var n=e;if(e=n(),mp){St(!0);try{n()}finally{St(!1)}}}return t.memoizedState=t.baseState=e,t.queue={pending:null,lanes:0,dispatch:null,lastRenderedReducer:sm,lastRenderedState:e},t}function vm(e,t,n,r){return e.baseState=n,lm(e,W,typeof r==`function`?r:sm)}function ym(e,t,n,r,a){if(sg(e))throw Error(i(485));if((e=t.action)!==null){var o={payload:a,action:e,next:null,isTransition:!0,status:`pending`,value:null,reason:null,listeners:[],then:function(e){o.listeners.push(e)}};I.T===null?o.isTransition=!1:n(!0),r(o),(n=t.pending)===null?(o.next=t.pending=o,bm(t,o)):(o.next=n.next,t.pending=n.next=o)}}function bm(e,t){var n=t.action,r=t.payload,i=e.state;if(t.isTransition){var a=I.T,o={};o.types=a===null?null:a.types,I.T=o;try{var s=n(i,r),c=I.S;c!==null&&c(o,s),xm(e,t,s)}catch(n){Cm(e,t,n)}finally{a!==null&&o.types!==null&&(a.types=o.types),I.T=a}}else try{a=n(i,r),xm(e,t,a)}catch(n){Cm(e,t,n)}}function xm(e,t,n){typeof n==`object`&&n&&typeof n.then==`function`?n.then(function(n){Sm(e,t,n)},function(n){return Cm(e,t,n)}):Sm(e,t,n)}function Sm(e,t,n){t.status=`fulfilled`,t.value=n,wm(t),e.state=n,(t=e.pending)!==null&&((n=t.next)===t?e.pending=null:(n=n.next,t.next=n,bm(e,n)))}function Cm(e,t,n){var r=e.pending;if(e.pending=null,r!==null){r=r.next;do t.status=`rejected`,t.reason=n,wm(t),t=t.next;while(t!==r)}e.action=null}function wm(e){e=e.listeners;for(var t=0;t<e.length;t++)(0,e[t])()}function Tm(e,t){return t}function Em(e,t){if(H){var n=Cy.formState;if(n!==null){e:{var r=U;if(H){if(eu){t:{for(var i=eu,a=nu;i.nodeType!==8;)if(!a||(i=nx(i.nextSibling))===null){i=null;break t}a=i.data,i=a===`F!`||a===`F`?i:null}if(i){eu=nx(i.nextSibling),r=i.data===`F!`;break e}}iu(r)}r=!1}r&&(t=n[0])}}return n=tm(),n.memoizedState=n.baseState=t,r={pending:null,lanes:0,dispatch:null,lastRenderedReducer:Tm,lastRenderedState:t},n.queue=r,n=ig.bind(null,U,r),r.dispatch=n,r=_m(!1),a=og.bind(null,U,!1,r.queue),r=tm(),i={state:t,dispatch:null,action:e,pending:null},r.queue=i,n=ym.bind(null,U,i,a,n),i.dispatch=n,r.memoizedState=e,[t,n,!1]}function eh(e){return th(nm(),W,e)}function th(e,t,n){if(t=lm(e,t,Tm)[0],e=cm(sm)[0],typeof t==`object`&&t&&typeof t.then==`function`)try{var r=im(t)}catch(e){throw e===_d?yd:e}else r=t;t=nm();var i=t.queue,a=i.dispatch;return n!==t.memoizedState&&(U.flags|=2048,ih(9,{destroy:void 0},nh.bind(null,i,n),null)),[r,a,e]}function nh(e,t){e.action=t}function rh(e){var t=nm(),n=W;if(n!==null)return th(t,n,e);nm(),t=t.memoizedState,n=nm();var r=n.queue.dispatch;return n.memoizedState=e,[t,r,!1]}function ih(e,t,n,r){return e={tag:e,create:n,deps:r,inst:t,next:null},(t=U.updateQueue)===null&&(t=rm(),U.updateQueue=t),(n=t.lastEffect)===null?t.lastEffect=e.next=e:(r=n.next,n.next=e,e.next=r,t.lastEffect=e),e}function ah(){return nm().memoizedState}function oh(e,t,n,r){var i=tm();U.flags|=e,i.memoizedState=ih(1|t,{destroy:void 0},n,r===void 0?null:r)}function sh(e,t,n,r){var i=nm();r=r===void 0?null:r;var a=i.memoizedState.inst;W!==null&&r!==null&&bp(r,W.memoizedState.deps)?i.memoizedState=ih(t,a,n,r):(U.flags|=e,i.memoizedState=ih(1|t,a,n,r))}function ch(e,t){oh(8390656,8,e,t)}function lh(e,t){sh(2048,8,e,t)}function uh(e){U.flags|=4;var t=U.updateQueue;if(t===null)t=rm(),U.updateQueue=t,t.events=[e];else{var n=t.events;n===null?t.events=[e]:n.push(e)}}function dh(e){var t=nm().memoizedState;return uh({ref:t,nextImpl:e}),function(){if(q&2)throw Error(i(440));return t.impl.apply(void 0,arguments)}}function fh(e,t){return sh(4,2,e,t)}function ph(e,t){return sh(4,4,e,t)}function mh(e,t){if(typeof t==`function`){e=e();var n=t(e);return function(){typeof n==`function`?n():t(null)}}if(t!=null)return e=e(),t.current=e,function(){t.current=null}}function hh(e,t,n){n=n==null?null:n.concat([e]),sh(4,4,mh.bind(null,t,e),n)}function gh(){}function _h(e,t){var n=nm();t=t===void 0?null:t;var r=n.memoizedState;return t!==null&&bp(t,r[1])?r[0]:(n.memoizedState=[e,t],e)}function vh(e,t){var n=nm();t=t===void 0?null:t;var r=n.memoizedState;if(t!==null&&bp(t,r[1]))return r[0];if(r=e(),mp){St(!0);try{e()}finally{St(!1)}}return n.memoizedState=[r,t],r}function yh(e,t,n){return n===void 0||up&0x40000000&&!(Y&261930)?e.memoizedState=t:(e.memoizedState=n,e=n4(),U.lanes|=e,r2|=e,n)}function bh(e,t,n,r){return us(n,t)?n:xf.current===null?!(up&106)||up&0x40000000&&!(Y&261930)?(n_=!0,e.memoizedState=n):(e=n4(),U.lanes|=e,r2|=e,t):(e=yh(e,n,r),us(e,t)||(n_=!0),e)}function xh(e,t,n,r,i){var a=L.p;L.p=a!==0&&8>a?a:8;var o=I.T,s={};s.types=o===null?null:o.types,I.T=s,og(e,!1,t,n);try{var c=i(),l=I.S;l!==null&&l(s,c),typeof c==`object`&&c&&typeof c.then==`function`?ag(e,t,dd(c,r),t4(e)):ag(e,t,r,t4(e))}catch(n){ag(e,t,{then:function(){},status:`rejected`,reason:n},t4())}finally{L.p=a,o!==null&&s.types!==null&&(o.types=s.types),I.T=o}}function Sh(){}function Ch(e,t,n,r){if(e.tag!==5)throw Error(i(476));xh(e,wh(e).queue,t,fe,n===null?Sh:function(){return Th(e),n(r)})}function wh(e){var t=e.memoizedState;if(t!==null)return t;t={memoizedState:fe,baseState:fe,baseQueue:null,queue:{pending:null,lanes:0,dispatch:null,lastRenderedReducer:sm,lastRenderedState:fe},next:null};var n={};return t.next={memoizedState:n,baseState:n,baseQueue:null,queue:{pending:null,lanes:0,dispatch:null,lastRenderedReducer:sm,lastRenderedState:n},next:null},e.memoizedState=t,(e=e.alternate)!==null&&(e.memoizedState=t),t}function Th(e){var t=wh(e);t.next===null&&(t=e.alternate.memoizedState),ag(e,t.next.queue,{},t4())}function Eh(){return xu(_5)}function eg(){return nm().memoizedState}function tg(){return nm().memoizedState}function ng(e){for(var t=e.return;t!==null;){switch(t.tag){case 24:case 3:var n=t4();e=ff(n);var r=pf(t,e,n);r!==null&&(i4(r,t,n),mf(r,t,n)),t={cache:td()},e.payload=t;return}t=t.return}}function rg(e,t,n){var r=t4();n={lane:r,revertLane:0,gesture:null,action:n,hasEagerState:!1,eagerState:null,next:null},sg(e)?cg(t,n):(n=Sc(e,t,n,r))!==null&&(i4(n,e,r),lg(n,t,r))}function ig(e,t,n){ag(e,t,n,t4())}function ag(e,t,n,r){var i={lane:r,revertLane:0,gesture:null,action:n,hasEagerState:!1,eagerState:null,next:null};if(sg(e))cg(t,i);else{var a=e.alternate;if(e.lanes===0&&(a===null||a.lanes===0)&&(a=t.lastRenderedReducer)!==null)try{var o=t.lastRenderedState,s=a(o,n);if(i.hasEagerState=!0,i.eagerState=s,us(s,o))return xc(e,t,i,0),Cy===null&&bc(),!1}catch{}if((n=Sc(e,t,i,r))!==null)return i4(n,e,r),lg(n,t,r),!0}return!1}function og(e,t,n,r){if(r={lane:2,revertLane:t6(),gesture:null,action:r,hasEagerState:!1,eagerState:null,next:null},sg(e)){if(t)throw Error(i(479))}else(t=Sc(e,n,r,2))!==null&&i4(t,e,2)}function sg(e){var t=e.alternate;return e===U||t!==null&&t===U}function cg(e,t){pp=fp=!0;var n=e.pending;n===null?t.next=t:(t.next=n.next,n.next=t),e.pending=t}function lg(e,t,n){if(n&4194048){var r=t.lanes;r&=e.pendingLanes,n|=r,t.lanes=n,mn(e,n)}}var ug={readContext:xu,use:am,useCallback:yp,useContext:yp,useEffect:yp,useImperativeHandle:yp,useLayoutEffect:yp,useInsertionEffect:yp,useMemo:yp,useReducer:yp,useRef:yp,useState:yp,useDebugValue:yp,useDeferredValue:yp,useTransition:yp,useSyncExternalStore:yp,useId:yp,useHostTransitionStatus:yp,useFormState:yp,useActionState:yp,useOptimistic:yp,useMemoCache:yp,useCacheRefresh:yp,useEffectEvent:yp},dg={readContext:xu,use:am,useCallback:function(e,t){return tm().memoizedState=[e,t===void 0?null:t],e},useContext:xu,useEffect:ch,useImperativeHandle:function(e,t,n){n=n==null?null:n.concat([e]),oh(4194308,4,mh.bind(null,t,e),n)},useLayoutEffect:function(e,t){return oh(4194308,4,e,t)},useInsertionEffect:function(e,t){oh(4,2,e,t)},useMemo:function(e,t){var n=tm();t=t===void 0?null:t;var r=e();if(mp){St(!0);try{e()}finally{St(!1)}}return n.memoizedState=[r,t],r},useReducer:function(e,t,n){var r=tm();if(n!==void 0){var i=n(t);if(mp){St(!0);try{n(t)}finally{St(!1)}}}else i=t;return r.memoizedState=r.baseState=i,e={pending:null,lanes:0,dispatch:null,lastRenderedReducer:e,lastRenderedState:i},r.queue=e,e=e.dispatch=rg.bind(null,U,e),[r.memoizedState,e]},useRef:function(e){var t=tm();return e={current:e},t.memoizedState=e},useState:function(e){e=_m(e);var t=e.queue,n=ig.bind(null,U,t);return t.dispatch=n,[e.memoizedState,n]},useDebugValue:gh,useDeferredValue:function(e,t){return yh(tm(),e,t)},useTransition:function(){var e=_m(!1);return e=xh.bind(null,U,e.queue,!0,!1),tm().memoizedState=e,[!1,e]},useSyncExternalStore:function(e,t,n){var r=U,a=tm();if(H){if(n===void 0)throw Error(i(407));n=n()}else{if(n=t(),Cy===null)throw Error(i(349));Y&127||fm(r,t,n)}a.memoizedState=n;var o={value:n,getSnapshot:t};return a.queue=o,ch(mm.bind(null,r,o,e),[e]),r.flags|=2048,ih(9,{destroy:void 0},pm.bind(null,r,o,n,t),null),n},useId:function(){var e=tm(),t=Cy.identifierPrefix;if(H){var n=bl,r=yl;n=(r&~(1<<32-Ct(r)-1)).toString(32)+n,t=`_`+t+`R_`+n,n=hp++,0<n&&(t+=`H`+n.toString(32)),t+=`_`}else n=vp++,t=`_`+t+`r_`+n.toString(32)+`_`;return e.memoizedState=t},useHostTransitionStatus:Eh,useFormState:Em,useActionState:Em,useOptimistic:function(e){var t=tm();t.memoizedState=t.baseState=e;var n={pending:null,lanes:0,dispatch:null,lastRenderedReducer:null,lastRenderedState:null};return t.queue=n,t=og.bind(null,U,!0,n),n.dispatch=t,[e,t]},useMemoCache:om,useCacheRefresh:function(){return tm().memoizedState=ng.bind(null,U)},useEffectEvent:function(e){var t=tm(),n={impl:e};return t.memoizedState=n,function(){if(q&2)throw Error(i(440));return n.impl.apply(void 0,arguments)}}},fg={readContext:xu,use:am,useCallback:_h,useContext:xu,useEffect:lh,useImperativeHandle:hh,useInsertionEffect:fh,useLayoutEffect:ph,useMemo:vh,useReducer:cm,useRef:ah,useState:function(){return cm(sm)},useDebugValue:gh,useDeferredValue:function(e,t){return bh(nm(),W.memoizedState,e,t)},useTransition:function(){var e=cm(sm)[0],t=nm().memoizedState;return[typeof e==`boolean`?e:im(e),t]},useSyncExternalStore:dm,useId:eg,useHostTransitionStatus:Eh,useFormState:eh,useActionState:eh,useOptimistic:function(e,t){return vm(nm(),W,e,t)},useMemoCache:om,useCacheRefresh:tg,useEffectEvent:dh},pg={readContext:xu,use:am,useCallback:_h,useContext:xu,useEffect:lh,useImperativeHandle:hh,useInsertionEffect:fh,useLayoutEffect:ph,useMemo:vh,useReducer:um,useRef:ah,useState:function(){return um(sm)},useDebugValue:gh,useDeferredValue:function(e,t){var n=nm();return W===null?yh(n,e,t):bh(n,W.memoizedState,e,t)},useTransition:function(){var e=um(sm)[0],t=nm().memoizedState;return[typeof e==`boolean`?e:im(e),t]},useSyncExternalStore:dm,useId:eg,useHostTransitionStatus:Eh,useFormState:rh,useActionState:rh,useOptimistic:function(e,t){var n=nm();return W===null?(n.baseState=e,[e,n.queue.dispatch]):vm(n,W,e,t)},useMemoCache:om,useCacheRefresh:tg,useEffectEvent:dh};function mg(e,t,n,r){t=e.memoizedState,n=n(r,t),n=n==null?t:w({},t,n),e.memoizedState=n,e.lanes===0&&(e.updateQueue.baseState=n)}var hg={enqueueSetState:function(e,t,n){e=e._reactInternals;var r=t4(),i=ff(r);i.payload=t,n!=null&&(i.callback=n),(t=pf(e,i,r))!==null&&(i4(t,e,r),mf(t,e,r))},enqueueReplaceState:function(e,t,n){e=e._reactInternals;var r=t4(),i=ff(r);i.tag=1,i.payload=t,n!=null&&(i.callback=n),(t=pf(e,i,r))!==null&&(i4(t,e,r),mf(t,e,r))},enqueueForceUpdate:function(e,t){e=e._reactInternals;var n=t4(),r=ff(n);r.tag=2,t!=null&&(r.callback=t),(t=pf(e,r,n))!==null&&(i4(t,e,n),mf(t,e,n))}};function gg(e,t,n,r,i,a,o){return typeof(e=e.stateNode).shouldComponentUpdate==`function`?e.shouldComponentUpdate(r,a,o):t.prototype&&t.prototype.isPureReactComponent?!ds(n,r)||!ds(i,a):!0}function _g(e,t,n,r){e=t.state,typeof t.componentWillReceiveProps==`function`&&t.componentWillReceiveProps(n,r),typeof t.UNSAFE_componentWillReceiveProps==`function`&&t.UNSAFE_componentWillReceiveProps(n,r),t.state!==e&&hg.enqueueReplaceState(t,t.state,null)}function vg(e,t){var n=t;if(`ref`in t)for(var r in n={},t)r!==`ref`&&(n[r]=t[r]);if(e=e.defaultProps)for(var i in n===t&&(n=w({},n)),e)n[i]===void 0&&(n[i]=e[i]);return n}function yg(e){gc(e)}function bg(e){console.error(e)}function xg(e){gc(e)}function Sg(e,t){try{(0,e.onUncaughtError)(t.value,{componentStack:t.stack})}catch(e){setTimeout(function(){throw e})}}function Cg(e,t,n){try{(0,e.onCaughtError)(n.value,{componentStack:n.stack,errorBoundary:t.tag===1?t.stateNode:null})}catch(e){setTimeout(function(){throw e})}}function wg(e,t,n){return n=ff(n),n.tag=3,n.payload={element:null},n.callback=function(){Sg(e,t)},n}function Tg(e){return e=ff(e),e.tag=3,e}function Eg(e,t,n,r){var i=n.type.getDerivedStateFromError;if(typeof i==`function`){var a=r.value;e.payload=function(){return i(a)},e.callback=function(){Cg(t,n,r)}}var o=n.stateNode;o!==null&&typeof o.componentDidCatch==`function`&&(e.callback=function(){Cg(t,n,r),typeof i!=`function`&&(h2===null?h2=new Set([this]):h2.add(this));var e=r.stack;this.componentDidCatch(r.value,{componentStack:e===null?``:e})})}function e_(e,t,n,r,a){if(n.flags|=32768,typeof r==`object`&&r&&typeof r.then==`function`){if((t=n.alternate)!==null&&vu(t,n,a,!0),(n=Ef.current)!==null){switch(n.tag){case 31:case 13:case 19:return ep===null?g4():n.alternate===null&&n2===0&&(n2=3),n.flags&=-257,n.flags|=65536,n.lanes=a,r===bd?n.flags|=16384:((t=n.updateQueue)===null?n.updateQueue=new Set([r]):t.add(r),u3(e,r,a)),!1;case 22:return n.flags|=65536,r===bd?n.flags|=16384:((t=n.updateQueue)===null?(t={transitions:null,markerInstances:null,retryQueue:new Set([r])},n.updateQueue=t):(n=t.retryQueue)===null?t.retryQueue=new Set([r]):n.add(r),u3(e,r,a)),!1}throw Error(i(435,n.tag))}return u3(e,r,a),g4(),!1}if(H)return(t=Ef.current)===null?(r!==ru&&(t=Error(i(423),{cause:r}),uu(dl(t,n))),e=e.current.alternate,e.flags|=65536,a&=-a,e.lanes|=a,r=dl(r,n),a=wg(e.stateNode,r,a),hf(e,a),n2!==4&&(n2=2)):(!(t.flags&65536)&&(t.flags|=256),t.flags|=65536,t.lanes=a,r!==ru&&(e=Error(i(422),{cause:r}),uu(dl(e,n)))),!1;var o=Error(i(520),{cause:r});if(o=dl(o,n),c2===null?c2=[o]:c2.push(o),n2!==4&&(n2=2),t===null)return!0;r=dl(r,n),n=t;do{switch(n.tag){case 3:return n.flags|=65536,e=a&-a,n.lanes|=e,e=wg(n.stateNode,r,e),hf(n,e),!1;case 1:if(t=n.type,o=n.stateNode,!(n.flags&128)&&(typeof t.getDerivedStateFromError==`function`||o!==null&&typeof o.componentDidCatch==`function`&&(h2===null||!h2.has(o))))return n.flags|=65536,a&=-a,n.lanes|=a,a=Tg(a),Eg(a,e,n,r),hf(n,a),!1;break;case 22:if(n.memoizedState!==null)return n.flags|=65536,!1}n=n.return}while(n!==null);return!1}var t_=Error(i(461)),n_=!1;function r_(e,t,n,r){t.child=e===null?cf(t,null,n,r):sf(t,e.child,n,r)}function i_(e,t,n,r,i){n=n.render;var a=t.ref;if(`ref`in r){var o={};for(var s in r)s!==`ref`&&(o[s]=r[s])}else o=r;return bu(t),r=xp(e,t,n,o,a,i),s=Tp(),e!==null&&!n_?(Ep(e,t,i),a1(e,t,i)):(H&&s&&Cl(t),t.flags|=1,r_(e,t,r,i),t.child)}function a_(e,t,n,r,i){if(e===null){var a=n.type;return typeof a==`function`&&!nl(a)&&a.defaultProps===void 0&&n.compare===null?(t.tag=15,t.type=a,o_(e,t,a,r,i)):(e=al(n.type,null,r,t,t.mode,i),e.ref=t.ref,e.return=t,t.child=e)}if(a=e.child,!G(e,i)){var o=a.memoizedProps;if(n=n.compare,n=n===null?ds:n,n(o,r)&&e.ref===t.ref)return a1(e,t,i)}return t.flags|=1,e=rl(a,r),e.ref=t.ref,e.return=t,t.child=e}function o_(e,t,n,r,i){if(e!==null){var a=e.memoizedProps;if(ds(a,r)&&e.ref===t.ref){if(n_=!1,t.pendingProps=r=a,G(e,i))e.flags&131072&&(n_=!0);else return t.lanes=e.lanes,a1(e,t,i)}}return m_(e,t,n,r,i)}function s_(e,t,n,r){var i=r.children,a=e===null?null:e.memoizedState;if(e===null&&t.stateNode===null&&(t.stateNode={_visibility:1,_pendingMarkers:null,_retryCache:null,_transitions:null}),r.mode===`hidden`){if(t.flags&128){if(a=a===null?n:a.baseLanes|n,e!==null){for(r=t.child=e.child,i=0;r!==null;)i=i|r.lanes|r.childLanes,r=r.sibling;r=i&~a}else r=0,t.child=null;return l_(e,t,a,n,r)}if(n&536870912)t.memoizedState={baseLanes:0,cachePool:null},e!==null&&hd(t,a===null?null:a.cachePool),a===null?wf():Cf(t,a),rp(t);else return r=t.lanes=536870912,l_(e,t,a===null?n:a.baseLanes|n,n,r)}else a===null?(e!==null&&hd(t,null),wf(),ip()):(hd(t,a.cachePool),Cf(t,a),ip(),t.memoizedState=null);return r_(e,t,i,n),t.child}function c_(e,t){return e!==null&&e.tag===22||t.stateNode!==null||(t.stateNode={_visibility:1,_pendingMarkers:null,_retryCache:null,_transitions:null}),t.sibling}function l_(e,t,n,r,i){var a=md();return a=a===null?null:{parent:ed._currentValue,pool:a},t.memoizedState={baseLanes:n,cachePool:a},e!==null&&hd(t,null),wf(),rp(t),e!==null&&vu(e,t,r,!0),t.childLanes=i,null}function u_(e,t){return t=C_({mode:t.mode,children:t.children},e.mode),t.ref=e.ref,e.child=t,t.return=e,t}function d_(e,t,n){return sf(t,e.child,null,n),e=u_(t,t.pendingProps),e.flags|=2,ap(t),t.memoizedState=null,e}function f_(e,t,n){var r=t.pendingProps,a=!!(t.flags&128);if(t.flags&=-129,e===null){if(H){if(r.mode===`hidden`)return e=u_(t,r),t.lanes=536870912,e.memoizedState={baseLanes:0,cachePool:null},c_(null,e);if(np(t),(e=eu)?(e=T8(e,nu),(e=e!==null&&e.data===`&`?e:null)!==null&&(t.memoizedState={dehydrated:e,treeContext:vl===null?null:{id:yl,overflow:bl},retryLane:536870912,hydrationErrors:null},n=cl(e),n.return=t,t.child=n,El=t,eu=null)):e=null,e===null)throw iu(t);return t.lanes=536870912,null}return u_(t,r)}var o=e.memoizedState;if(o!==null){var s=o.dehydrated;if(np(t),a){if(t.flags&256)t.flags&=-257,t=d_(e,t,n);else if(t.memoizedState!==null)t.child=e.child,t.flags|=128,t=null;else throw Error(i(558))}else if(n_||vu(e,t,n,!1),a=(n&e.childLanes)!==0,n_||a){if(xf.current===null){if((r=Cy)!==null&&(s=hn(r,n))!==0&&s!==o.retryLane)throw o.retryLane=s,Cc(e,s),i4(r,e,s),t_;g4()}t=d_(e,t,n)}else e=o.treeContext,eu=nx(s.nextSibling),El=t,H=!0,tu=null,nu=!1,e!==null&&Tl(t,e),t=u_(t,r),t.flags|=0x8001000;return t}return e=rl(e.child,{mode:r.mode,children:r.children}),e.ref=t.ref,t.child=e,e.return=t,e}function p_(e,t){var n=t.ref;if(n===null)e!==null&&e.ref!==null&&(t.flags|=4194816);else{if(typeof n!=`function`&&typeof n!=`object`)throw Error(i(284));(e===null||e.ref!==n)&&(t.flags|=4194816)}}function m_(e,t,n,r,i){return bu(t),n=xp(e,t,n,r,void 0,i),r=Tp(),e!==null&&!n_?(Ep(e,t,i),a1(e,t,i)):(H&&r&&Cl(t),t.flags|=1,r_(e,t,n,i),t.child)}function h_(e,t,n,r,i,a){return bu(t),t.updateQueue=null,n=Cp(t,r,n,i),Sp(e),r=Tp(),e!==null&&!n_?(Ep(e,t,a),a1(e,t,a)):(H&&r&&Cl(t),t.flags|=1,r_(e,t,n,a),t.child)}function g_(e,t,n,r,i){if(bu(t),t.stateNode===null){var a=Ec,o=n.contextType;typeof o==`object`&&o&&(a=xu(o)),a=new n(r,a),t.memoizedState=a.state!==null&&a.state!==void 0?a.state:null,a.updater=hg,t.stateNode=a,a._reactInternals=t,a=t.stateNode,a.props=r,a.state=t.memoizedState,a.refs={},uf(t),o=n.contextType,a.context=typeof o==`object`&&o?xu(o):Ec,a.state=t.memoizedState,typeof(o=n.getDerivedStateFromProps)==`function`&&(mg(t,n,o,r),a.state=t.memoizedState),typeof n.getDerivedStateFromProps==`function`||typeof a.getSnapshotBeforeUpdate==`function`||typeof a.UNSAFE_componentWillMount!=`function`&&typeof a.componentWillMount!=`function`||(o=a.state,typeof a.componentWillMount==`function`&&a.componentWillMount(),typeof a.UNSAFE_componentWillMount==`function`&&a.UNSAFE_componentWillMount(),o!==a.state&&hg.enqueueReplaceState(a,a.state,null),vf(t,r,a,i),_f(),a.state=t.memoizedState),typeof a.componentDidMount==`function`&&(t.flags|=4194308),r=!0}else if(e===null){a=t.stateNode;var s=t.memoizedProps,c=vg(n,s);a.props=c;var l=a.context,u=n.contextType;o=Ec,typeof u==`object`&&u&&(o=xu(u));var d=n.getDerivedStateFromProps;u=typeof d==`function`||typeof a.getSnapshotBeforeUpdate==`function`,s=t.pendingProps!==s,u||typeof a.UNSAFE_componentWillReceiveProps!=`function`&&typeof a.componentWillReceiveProps!=`function`||(s||l!==o)&&_g(t,a,r,o),lf=!1;var f=t.memoizedState;a.state=f,vf(t,r,a,i),_f(),l=t.memoizedState,s||f!==l||lf?(typeof d==`function`&&(mg(t,n,d,r),l=t.memoizedState),(c=lf||gg(t,n,c,r,f,l,o))?(u||typeof a.UNSAFE_componentWillMount!=`function`&&typeof a.componentWillMount!=`function`||(typeof a.componentWillMount==`function`&&a.componentWillMount(),typeof a.UNSAFE_componentWillMount==`function`&&a.UNSAFE_componentWillMount()),typeof a.componentDidMount==`function`&&(t.flags|=4194308)):(typeof a.componentDidMount==`function`&&(t.flags|=4194308),t.memoizedProps=r,t.memoizedState=l),a.props=r,a.state=l,a.context=o,r=c):(typeof a.componentDidMount==`function`&&(t.flags|=4194308),r=!1)}else{a=t.stateNode,df(e,t),o=t.memoizedProps,u=vg(n,o),a.props=u,d=t.pendingProps,f=a.context,l=n.contextType,c=Ec,typeof l==`object`&&l&&(c=xu(l)),s=n.getDerivedStateFromProps,(l=typeof s==`function`||typeof a.getSnapshotBeforeUpdate==`function`)||typeof a.UNSAFE_componentWillReceiveProps!=`function`&&typeof a.componentWillReceiveProps!=`function`||(o!==d||f!==c)&&_g(t,a,r,c),lf=!1,f=t.memoizedState,a.state=f,vf(t,r,a,i),_f();var p=t.memoizedState;o!==d||f!==p||lf||e!==null&&e.dependencies!==null&&yu(e.dependencies)?(typeof s==`function`&&(mg(t,n,s,r),p=t.memoizedState),(u=lf||gg(t,n,u,r,f,p,c)||e!==null&&e.dependencies!==null&&yu(e.dependencies))?(l||typeof a.UNSAFE_componentWillUpdate!=`function`&&typeof a.componentWillUpdate!=`function`||(typeof a.componentWillUpdate==`function`&&a.componentWillUpdate(r,p,c),typeof a.UNSAFE_componentWillUpdate==`function`&&a.UNSAFE_componentWillUpdate(r,p,c)),typeof a.componentDidUpdate==`function`&&(t.flags|=4),typeof a.getSnapshotBeforeUpdate==`function`&&(t.flags|=1024)):(typeof a.componentDidUpdate!=`function`||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=4),typeof a.getSnapshotBeforeUpdate!=`function`||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=1024),t.memoizedProps=r,t.memoizedState=p),a.props=r,a.state=p,a.context=c,r=u):(typeof a.componentDidUpdate!=`function`||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=4),typeof a.getSnapshotBeforeUpdate!=`function`||o===e.memoizedProps&&f===e.memoizedState||(t.flags|=1024),r=!1)}return a=r,p_(e,t),r=!!(t.flags&128),a||r?(a=t.stateNode,n=r&&typeof n.getDerivedStateFromError!=`function`?null:a.render(),t.flags|=1,e!==null&&r?(t.child=sf(t,e.child,null,i),t.child=sf(t,null,n,i)):r_(e,t,n,i),t.memoizedState=a.state,e=t.child):e=a1(e,t,i),e}function __(e,t,n,r){return cu(),t.flags|=256,r_(e,t,n,r),t.child}var v_={dehydrated:null,treeContext:null,retryLane:0,hydrationErrors:null};function y_(e){return{baseLanes:e,cachePool:gd()}}function b_(e,t,n){return e=e===null?0:e.childLanes&~n,t&&(e|=o2),e}function x_(e,t,n){var r=t.pendingProps,i=!1,a=!!(t.flags&128),o;if((o=a)||(o=e!==null&&e.memoizedState===null?!1:!!(op.current&2)),o&&(i=!0,t.flags&=-129),o=!!(t.flags&32),t.flags&=-33,e===null){if(H){if(i?tp(t):ip(),(e=eu)?(e=T8(e,nu),(e=e!==null&&e.data!==`&`?e:null)!==null&&(t.memoizedState={dehydrated:e,treeContext:vl===null?null:{id:yl,overflow:bl},retryLane:536870912,hydrationErrors:null},n=cl(e),n.return=t,t.child=n,El=t,eu=null)):e=null,e===null)throw iu(t);return t.lanes=ex(e)?32:536870912,null}return a=r.children,r=r.fallback,i?(ip(),i=t.mode,a=C_({mode:`hidden`,children:a},i),r=ol(r,i,n,null),a.return=t,r.return=t,a.sibling=r,t.child=a,r=t.child,r.memoizedState=y_(n),r.childLanes=b_(e,o,n),t.memoizedState=v_,c_(null,r)):(tp(t),S_(t,a))}var s=e.memoizedState;if(s!==null){var c=s.dehydrated;if(c!==null)return T_(e,t,a,o,r,c,s,n)}return i?(ip(),i=r.fallback,a=t.mode,s=e.child,c=s.sibling,r=rl(s,{mode:`hidden`,children:r.children}),r.subtreeFlags=s.subtreeFlags&0x47f00000,c===null?(i=ol(i,a,n,null),i.flags|=2):i=rl(c,i),i.return=t,r.return=t,r.sibling=i,t.child=r,c_(null,r),r=t.child,(i=e.child.memoizedState)===null?i=y_(n):((a=i.cachePool)===null?a=gd():(s=ed._currentValue,a=a.parent===s?a:{parent:s,pool:s}),i={baseLanes:i.baseLanes|n,cachePool:a}),r.memoizedState=i,r.childLanes=b_(e,o,n),t.memoizedState=v_,c_(e.child,r)):(tp(t),n=e.child,e=n.sibling,n=rl(n,{mode:`visible`,children:r.children}),n.return=t,n.sibling=null,e!==null&&((o=t.deletions)===null?(t.deletions=[e],t.flags|=16):o.push(e)),t.child=n,t.memoizedState=null,n)}function S_(e,t){return t=C_({mode:`visible`,children:t},e.mode),t.return=e,e.child=t}function C_(e,t){return e=tl(22,e,null,t),e.lanes=0,e}function w_(e,t,n){return sf(t,e.child,null,n),e=S_(t,t.pendingProps.children),e.flags|=2,t.memoizedState=null,e}function T_(e,t,n,r,a,o,s,c){if(n)return t.flags&256?(tp(t),t.flags&=-257,w_(e,t,c)):t.memoizedState===null?(ip(),o=a.fallback,s=t.mode,a=C_({mode:`visible`,children:a.children},s),o=ol(o,s,c,null),o.flags|=2,a.return=t,o.return=t,a.sibling=o,t.child=a,sf(t,e.child,null,c),a=t.child,a.memoizedState=y_(c),a.childLanes=b_(e,r,c),t.memoizedState=v_,c_(null,a)):(ip(),t.child=e.child,t.flags|=128,null);if(tp(t),ex(o)){if(r=o.nextSibling&&o.nextSibling.dataset)var l=r.dgst;return(r=l)!==``&&(a=Error(i(419)),a.stack=``,a.digest=r,uu({value:a,source:null,stack:null})),w_(e,t,c)}if(n_||vu(e,t,c,!1),r=(c&e.childLanes)!==0,n_||r){if(xf.current!==null)return w_(e,t,c);if((r=Cy)!==null&&(a=hn(r,c))!==0&&a!==s.retryLane)throw s.retryLane=a,Cc(e,a),i4(r,e,a),t_;return E8(o)||g4(),w_(e,t,c)}return E8(o)?(t.flags|=192,t.child=e.child,null):(e=s.treeContext,eu=nx(o.nextSibling),El=t,H=!0,tu=null,nu=!1,e!==null&&Tl(t,e),t=S_(t,a.children),t.flags|=0x8001000,t)}function E_(e,t,n){e.lanes|=t;var r=e.alternate;r!==null&&(r.lanes|=t),gu(e.return,t,n)}function e1(e){for(var t=null;e!==null;){var n=e.alternate;n!==null&&lp(n)===null&&(t=e),e=e.sibling}return t}function t1(e,t,n,r,i,a){var o=e.memoizedState;o===null?e.memoizedState={isBackwards:t,rendering:null,renderingStartTime:0,last:r,tail:n,tailMode:i,treeForkCount:a}:(o.isBackwards=t,o.rendering=null,o.renderingStartTime=0,o.last=r,o.tail=n,o.tailMode=i,o.treeForkCount=a)}function n1(e){var t=e.child;for(e.child=null;t!==null;){var n=t.sibling;t.sibling=e.child,e.child=t,t=n}}function r1(e,t,n){var r=t.pendingProps,i=r.revealOrder,a=r.tail;r=r.children;var o=op.current;if(t.flags&128)return sp(t,o),null;var s=!!(o&2);if(s?(o=o&1|2,t.flags|=128):o&=1,sp(t,o),i===`backwards`&&e!==null?(n1(e),r_(e,t,r,n),n1(e)):r_(e,t,r,n),r=H?hl:0,!s&&e!==null&&e.flags&128)e:for(e=t.child;e!==null;){if(e.tag===13)e.memoizedState!==null&&E_(e,n,t);else if(e.tag===19)E_(e,n,t);else if(e.child!==null){e.child.return=e,e=e.child;continue}if(e===t)break;for(;e.sibling===null;){if(e.return===null||e.return===t)break e;e=e.return}e.sibling.return=e.return,e=e.sibling}switch(i){case`backwards`:(n=e1(t.child))===null?(i=t.child,t.child=null):(i=n.sibling,n.sibling=null,n1(t)),t1(t,!0,i,null,a,r);break;case`unstable_legacy-backwards`:for(n=null,i=t.child,t.child=null;i!==null;){if((e=i.alternate)!==null&&lp(e)===null){t.child=i;break}e=i.sibling,i.sibling=n,n=i,i=e}t1(t,!0,n,null,a,r);break;case`together`:t1(t,!1,null,null,void 0,r);break;case`independent`:t.memoizedState=null;break;default:(n=e1(t.child))===null?(i=t.child,t.child=null):(i=n.sibling,n.sibling=null),t1(t,!1,i,n,a,r)}return t.child}function i1(e,t,n){var r=t.pendingProps;return mu(t,t.type,r.value),r_(e,t,r.children,n),t.child}function a1(e,t,n){if(e!==null&&(t.dependencies=e.dependencies),r2|=t.lanes,(n&t.childLanes)===0){if(e!==null){if(vu(e,t,n,!1),(n&t.childLanes)===0)return null}else return null}if(e!==null&&t.child!==e.child)throw Error(i(153));if(t.child!==null){for(e=t.child,n=rl(e,e.pendingProps),t.child=n,n.return=t;e.sibling!==null;)e=e.sibling,n=n.sibling=rl(e,e.pendingProps),n.return=t;n.sibling=null}return t.child}function G(e,t){return(e.lanes&t)!==0||!!((e=e.dependencies)!==null&&yu(e))}function o1(e,t,n){switch(t.tag){case 3:Se(t,t.stateNode.containerInfo),mu(t,ed,e.memoizedState.cache),cu();break;case 27:case 5:we(t);break;case 4:Se(t,t.stateNode.containerInfo);break;case 10:mu(t,t.type,t.memoizedProps.value);break;case 31:if(t.memoizedState!==null)return t.flags|=128,np(t),null;break;case 13:var r=t.memoizedState;if(r!==null){if(r.dehydrated!==null)return tp(t),t.flags|=128,null;r=vu(e,t,n,!1);var i=t.child.childLanes;return r||(n&i)!==0?x_(e,t,n):(tp(t),(e=a1(e,t,n))===null?null:e.sibling)}tp(t);break;case 19:if(t.flags&128)return r1(e,t,n);if(i=!!(e.flags&128),r=(n&t.childLanes)!==0,r||=(vu(e,t,n,!1),(n&t.childLanes)!==0),i){if(r)return r1(e,t,n);t.flags|=128}if((i=t.memoizedState)!==null&&(i.rendering=null,i.tail=null,i.lastEffect=null),sp(t,op.current),r)break;return null;case 22:return t.lanes=0,s_(e,t,n,t.pendingProps);case 24:mu(t,ed,e.memoizedState.cache)}return a1(e,t,n)}function s1(e,t,n){if(e!==null){if(e.memoizedProps!==t.pendingProps)n_=!0;else{if(!G(e,n)&&!(t.flags&128))return n_=!1,o1(e,t,n);n_=!!(e.flags&131072)}}else n_=!1,H&&t.flags&1048576&&Sl(t,hl,t.index);switch(t.lanes=0,t.tag){case 16:e:{var r=t.pendingProps;if(e=Cd(t.elementType),t.type=e,typeof e==`function`)nl(e)?(r=vg(e,r),t.tag=1,t=g_(null,t,e,r,n)):(t.tag=0,t=m_(null,t,e,r,n));else{if(e!=null){var a=e.$$typeof;if(a===ee){t.tag=11,t=i_(null,t,e,r,n);break e}if(a===ne){t.tag=14,t=a_(null,t,e,r,n);break e}if(a===M){t.tag=10,t.type=e,t=i1(null,t,n);break e}}throw t=ue(e)||e,Error(i(306,t,``))}}return t;case 0:return m_(e,t,t.type,t.pendingProps,n);case 1:return r=t.type,a=vg(r,t.pendingProps),g_(e,t,r,a,n);case 3:e:{if(Se(t,t.stateNode.containerInfo),e===null)throw Error(i(387));r=t.pendingProps;var o=t.memoizedState;a=o.element,df(e,t),vf(t,r,null,n);var s=t.memoizedState;if(r=s.cache,mu(t,ed,r),r!==o.cache&&_u(t,[ed],n,!0),_f(),r=s.element,o.isDehydrated){if(o={element:r,isDehydrated:!1,cache:s.cache},t.updateQueue.baseState=o,t.memoizedState=o,t.flags&256){t=__(e,t,r,n);break e}if(r!==a){a=dl(Error(i(424)),t),uu(a),t=__(e,t,r,n);break e}for(e=(e=t.stateNode.containerInfo).nodeType===9?e.body:e.nodeName===`HTML`?e.ownerDocument.body:e,eu=nx(e.firstChild),El=t,H=!0,tu=null,nu=!0,n=cf(t,null,r,n),t.child=n;n;)n.flags=n.flags&-3|0x8001000,n=n.sibling}else{if(cu(),r===a){t=a1(e,t,n);break e}r_(e,t,r,n)}t=t.child}return t;case 26:return p_(e,t),e===null?(n=gx(t.type,null,t.pendingProps,null))?t.memoizedState=n:H||(t.stateNode=ob(t.type,t.pendingProps,be.current,t)):t.memoizedState=gx(t.type,e.memoizedProps,t.pendingProps,e.memoizedState),null;case 27:return we(t),e===null&&H&&(r=t.stateNode=sx(t.type,t.pendingProps,be.current),El=t,nu=!0,a=eu,hb(t.type)?(rx=a,eu=nx(r.firstChild)):eu=a),r_(e,t,t.pendingProps.children,n),p_(e,t),e===null&&(t.flags|=4194304),t.child;case 5:return e===null&&H&&((a=r=eu)&&((r=C8(r,t.type,t.pendingProps,nu))===null?a=!1:(t.stateNode=r,El=t,eu=nx(r.firstChild),nu=!1,a=!0)),a||iu(t)),we(t),a=t.type,o=t.pendingProps,s=e===null?null:e.memoizedProps,r=o.children,sb(a,o)?r=null:s!==null&&sb(a,s)&&(t.flags|=32),t.memoizedState!==null&&(a=xp(e,t,wp,null,null,n),_5._currentValue=a),p_(e,t),r_(e,t,r,n),t.child;case 6:return e===null&&H&&((e=n=eu)&&((n=w8(n,t.pendingProps,nu))===null?e=!1:(t.stateNode=n,El=t,eu=null,e=!0)),e||iu(t)),null;case 13:return x_(e,t,n);case 4:return Se(t,t.stateNode.containerInfo),r=t.pendingProps,e===null?t.child=sf(t,null,r,n):r_(e,t,r,n),t.child;case 11:return i_(e,t,t.type,t.pendingProps,n);case 7:return r=t.pendingProps,p_(e,t),r_(e,t,r,n),t.child;case 8:case 12:return r_(e,t,t.pendingProps.children,n),t.child;case 10:return i1(e,t,n);case 9:return a=t.type._context,r=t.pendingProps.children,bu(t),a=xu(a),r=r(a),t.flags|=1,r_(e,t,r,n),t.child;case 14:return a_(e,t,t.type,t.pendingProps,n);case 15:return o_(e,t,t.type,t.pendingProps,n);case 19:return r1(e,t,n);case 31:return f_(e,t,n);case 22:return s_(e,t,n,t.pendingProps);case 24:return bu(t),r=xu(ed),e===null?((a=md())===null&&(a=Cy,o=td(),a.pooledCache=o,o.refCount++,o!==null&&(a.pooledCacheLanes|=n),a=o),t.memoizedState={parent:r,cache:a},uf(t),mu(t,ed,a)):((e.lanes&n)!==0&&(df(e,t),vf(t,null,null,n),_f()),a=e.memoizedState,o=t.memoizedState,a.parent===r?(r=o.cache,mu(t,ed,r),r!==a.cache&&_u(t,[ed],n,!0)):(a={parent:r,cache:r},t.memoizedState=a,t.lanes===0&&(t.memoizedState=t.updateQueue.baseState=a),mu(t,ed,r))),r_(e,t,t.pendingProps.children,n),t.child;case 30:return t.stateNode===null&&(t.stateNode={autoName:null,paired:null,clones:null,ref:null}),(r=t.pendingProps).name!=null&&r.name!==`auto`?t.flags|=e===null?18882560:18874368:H&&Cl(t),e!==null&&e.memoizedProps.name!==r.name?t.flags|=4194816:p_(e,t),r_(e,t,r.children,n),t.child;case 29:throw t.pendingProps}throw Error(i(156,t.tag))}function c1(e){e.flags|=4}function l1(e,t,n,r,i){var a;if((a=!!(e.mode&32))&&(a=n===null?i5(t,r):i5(t,r)&&(r.src!==n.src||r.srcSet!==n.srcSet)),a){if(e.flags|=16777216,(i&335544128)===i){if(e.stateNode.complete)e.flags|=8192;else if(p4())e.flags|=8192;else throw wd=bd,vd}}else e.flags&=-16777217}function u1(e,t){if(t.type!==`stylesheet`||t.state.loading&4)e.flags&=-16777217;else if(e.flags|=16777216,!a5(t)){if(p4())e.flags|=8192;else throw wd=bd,vd}}function d1(e,t){t!==null&&(e.flags|=4),e.flags&16384&&(t=e.tag===22?536870912:un(),e.lanes|=t,s2|=t)}function f1(e,t){if(!H)switch(e.tailMode){case`visible`:break;case`collapsed`:for(var n=e.tail,r=null;n!==null;)n.alternate!==null&&(r=n),n=n.sibling;r===null?t||e.tail===null?e.tail=null:e.tail.sibling=null:r.sibling=null;break;default:for(t=e.tail,n=null;t!==null;)t.alternate!==null&&(n=t),t=t.sibling;n===null?e.tail=null:n.sibling=null}}function p1(e){var t=e.alternate!==null&&e.alternate.child===e.child,n=0,r=0;if(t)for(var i=e.child;i!==null;)n|=i.lanes|i.childLanes,r|=i.subtreeFlags&0x47f00000,r|=i.flags&0x47f00000,i.return=e,i=i.sibling;else for(i=e.child;i!==null;)n|=i.lanes|i.childLanes,r|=i.subtreeFlags,r|=i.flags,i.return=e,i=i.sibling;return e.subtreeFlags|=r,e.childLanes=n,t}function m1(e,t,n){var r=t.pendingProps;switch(wl(t),t.tag){case 16:case 15:case 0:case 11:case 7:case 8:case 12:case 9:case 14:case 1:return p1(t),null;case 3:return n=t.stateNode,r=null,e!==null&&(r=e.memoizedState.cache),t.memoizedState.cache!==r&&(t.flags|=2048),hu(ed),Ce(),n.pendingContext&&(n.context=n.pendingContext,n.pendingContext=null),(e===null||e.child===null)&&(su(t)?c1(t):e===null||e.memoizedState.isDehydrated&&!(t.flags&256)||(t.flags|=1024,lu())),p1(t),null;case 26:var a=t.type,o=t.memoizedState;return e===null?(c1(t),o===null?(p1(t),l1(t,a,null,r,n)):(p1(t),u1(t,o))):o?o===e.memoizedState?(p1(t),t.flags&=-16777217):(c1(t),p1(t),u1(t,o)):((e=e.memoizedProps)!==r&&c1(t),p1(t),l1(t,a,e,r,n)),null;case 27:if(Te(t),n=be.current,a=t.type,e!==null&&t.stateNode!=null)e.memoizedProps!==r&&c1(t);else{if(!r){if(t.stateNode===null)throw Error(i(166));return p1(t),t.subtreeFlags&=-33554433,null}e=ve.current,su(t)?au(t,e):(e=sx(a,r,n),t.stateNode=e,c1(t))}return p1(t),t.subtreeFlags&=-33554433,null;case 5:if(Te(t),a=t.type,e!==null&&t.stateNode!=null)e.memoizedProps!==r&&c1(t);else{if(!r){if(t.stateNode===null)throw Error(i(166));return p1(t),t.subtreeFlags&=-33554433,null}if(o=ve.current,su(t))au(t,o);else{var s=rb(be.current);switch(o){case 1:o=s.createElementNS(`http://www.w3.org/2000/svg`,a);break;case 2:o=s.createElementNS(`http://www.w3.org/1998/Math/MathML`,a);break;default:switch(a){case`svg`:o=s.createElementNS(`http://www.w3.org/2000/svg`,a);break;case`math`:o=s.createElementNS(`http://www.w3.org/1998/Math/MathML`,a);break;case`script`:o=s.createElement(`div`),o.innerHTML=`<script><\/script>`,o=o.removeChild(o.firstChild);break;case`select`:o=typeof r.is==`string`?s.createElement(`select`,{is:r.is}):s.createElement(`select`),r.multiple?o.multiple=!0:r.size&&(o.size=r.size);break;default:o=typeof r.is==`string`?s.createElement(a,{is:r.is}):s.createElement(a)}}o[xn]=t,o[Sn]=r;e:for(s=t.child;s!==null;){if(s.tag===5||s.tag===6)o.appendChild(s.stateNode);else if(s.tag!==4&&s.tag!==27&&s.child!==null){s.child.return=s,s=s.child;continue}if(s===t)break;for(;s.sibling===null;){if(s.return===null||s.return===t)break e;s=s.return}s.sibling.return=s.return,s=s.sibling}switch(t.stateNode=o,C6(o,a,r),a){case`button`:case`input`:case`select`:case`textarea`:r=!!r.autoFocus;break;case`img`:r=!0;break;default:r=!1}r&&c1(t)}}return p1(t),t.subtreeFlags&=-33554433,l1(t,t.type,e===null?null:e.memoizedProps,t.pendingProps,n),null;case 6:if(e&&t.stateNode!=null)e.memoizedProps!==r&&c1(t);else{if(typeof r!=`string`&&t.stateNode===null)throw Error(i(166));if(e=be.current,su(t)){if(e=t.stateNode,n=t.memoizedProps,r=null,(a=El)!==null)switch(a.tag){case 27:case 5:r=a.memoizedProps}e[xn]=t,(e=!!(e.nodeValue===n||r!==null&&!0===r.suppressHydrationWarning||x6(e.nodeValue,n)))||iu(t,!0)}else e=rb(e).createTextNode(r),e[xn]=t,t.stateNode=e}return p1(t),null;case 31:if(n=t.memoizedState,e===null||e.memoizedState!==null){if(r=su(t),n!==null){if(e===null){if(!r)throw Error(i(318));if(e=t.memoizedState,!(e=e===null?null:e.dehydrated))throw Error(i(557));e[xn]=t}else cu(),!(t.flags&128)&&(t.memoizedState=null),t.flags|=4;p1(t),e=!1}else n=lu(),e!==null&&e.memoizedState!==null&&(e.memoizedState.hydrationErrors=n),e=!0;if(!e)return t.flags&256?(ap(t),t):(ap(t),null);if(t.flags&128)throw Error(i(558))}return p1(t),null;case 13:if(r=t.memoizedState,e===null||e.memoizedState!==null&&e.memoizedState.dehydrated!==null){if(a=su(t),r!==null&&r.dehydrated!==null){if(e===null){if(!a)throw Error(i(318));if(a=t.memoizedState,!(a=a===null?null:a.dehydrated))throw Error(i(317));a[xn]=t}else cu(),!(t.flags&128)&&(t.memoizedState=null),t.flags|=4;p1(t),a=!1}else a=lu(),e!==null&&e.memoizedState!==null&&(e.memoizedState.hydrationErrors=a),a=!0;if(!a)return t.flags&256?(ap(t),t):(ap(t),null)}return ap(t),t.flags&128?(t.lanes=n,t):(n=r!==null,e=e!==null&&e.memoizedState!==null,n&&(r=t.child,a=null,r.alternate!==null&&r.alternate.memoizedState!==null&&r.alternate.memoizedState.cachePool!==null&&(a=r.alternate.memoizedState.cachePool.pool),o=null,r.memoizedState!==null&&r.memoizedState.cachePool!==null&&(o=r.memoizedState.cachePool.pool),o!==a&&(r.flags|=2048)),n!==e&&n&&(t.child.flags|=8192),d1(t,t.updateQueue),p1(t),null);case 4:return Ce(),e===null&&d6(t.stateNode.containerInfo),t.flags|=67108864,p1(t),null;case 10:return hu(t.type),p1(t),null;case 19:if(cp(t),(r=t.memoizedState)===null)return p1(t),null;if(a=!!(t.flags&128),(o=r.rendering)===null){if(a)f1(r,!1);else{if(n2!==0||e!==null&&e.flags&128)for(e=t.child;e!==null;){if((o=lp(e))!==null){for(t.flags|=128,f1(r,!1),e=o.updateQueue,t.updateQueue=e,d1(t,e),t.subtreeFlags=0,e=n,n=t.child;n!==null;)il(n,e),n=n.sibling;return sp(t,op.current&1|2),H&&xl(t,r.treeForkCount),t.child}e=e.sibling}r.tail!==null&&dt()>p2&&(t.flags|=128,a=!0,f1(r,!1),t.lanes=4194304)}}else{if(!a){if((e=lp(o))!==null){if(t.flags|=128,a=!0,e=e.updateQueue,t.updateQueue=e,d1(t,e),f1(r,!0),r.tail===null&&r.tailMode!==`collapsed`&&r.tailMode!==`visible`&&!o.alternate&&!H)return p1(t),null}else 2*dt()-r.renderingStartTime>p2&&n!==536870912&&(t.flags|=128,a=!0,f1(r,!1),t.lanes=4194304)}r.isBackwards?(o.sibling=t.child,t.child=o):((e=r.last)===null?t.child=o:e.sibling=o,r.last=o)}if(r.tail!==null){e=r.tail;e:{for(n=e;n!==null;){if(n.alternate!==null){n=!1;break e}n=n.sibling}n=!0}return r.rendering=e,r.tail=e.sibling,r.renderingStartTime=dt(),e.sibling=null,o=op.current,o=a?o&1|2:o&1,r.tailMode===`visible`||r.tailMode===`collapsed`||!n||H?sp(t,o):(n=o,_e(Ef,t),_e(op,n),ep===null&&(ep=t)),H&&xl(t,r.treeForkCount),e}return p1(t),null;case 22:case 23:return ap(t),Tf(),r=t.memoizedState!==null,e===null?r&&(t.flags|=8192):e.memoizedState!==null!==r&&(t.flags|=8192),r?n&536870912&&!(t.flags&128)&&(p1(t),t.subtreeFlags&6&&(t.flags|=8192)):p1(t),(n=t.updateQueue)!==null&&d1(t,n.retryQueue),n=null,e!==null&&e.memoizedState!==null&&e.memoizedState.cachePool!==null&&(n=e.memoizedState.cachePool.pool),r=null,t.memoizedState!==null&&t.memoizedState.cachePool!==null&&(r=t.memoizedState.cachePool.pool),r!==n&&(t.flags|=2048),e!==null&&ge(pd),null;case 24:return n=null,e!==null&&(n=e.memoizedState.cache),t.memoizedState.cache!==n&&(t.flags|=2048),hu(ed),p1(t),null;case 25:return null;case 30:return t.flags|=33554432,p1(t),null}throw Error(i(156,t.tag))}function h1(e,t){switch(wl(t),t.tag){case 1:return(e=t.flags)&65536?(t.flags=e&-65537|128,t):null;case 3:return hu(ed),Ce(),(e=t.flags)&65536&&!(e&128)?(t.flags=e&-65537|128,t):null;case 26:case 27:case 5:return Te(t),null;case 31:if(t.memoizedState!==null){if(ap(t),t.alternate===null)throw Error(i(340));cu()}return(e=t.flags)&65536?(t.flags=e&-65537|128,t):null;case 13:if(ap(t),(e=t.memoizedState)!==null&&e.dehydrated!==null){if(t.alternate===null)throw Error(i(340));cu()}return(e=t.flags)&65536?(t.flags=e&-65537|128,t):null;case 19:return cp(t),(e=t.flags)&65536?(t.flags=e&-65537|128,(e=t.memoizedState)!==null&&(e.rendering=null,e.tail=null),t.flags|=4,t):null;case 4:return Ce(),null;case 10:return hu(t.type),null;case 22:case 23:return ap(t),Tf(),e!==null&&ge(pd),(e=t.flags)&65536?(t.flags=e&-65537|128,t):null;case 24:return hu(ed),null;default:return null}}function g1(e,t){switch(wl(t),t.tag){case 3:hu(ed),Ce();break;case 26:case 27:case 5:Te(t);break;case 4:Ce();break;case 31:t.memoizedState!==null&&ap(t);break;case 13:ap(t);break;case 19:cp(t);break;case 10:hu(t.type);break;case 22:case 23:ap(t),Tf(),e!==null&&ge(pd);break;case 24:hu(ed)}}function _1(e,t){try{var n=t.updateQueue,r=n===null?null:n.lastEffect;if(r!==null){var i=r.next;n=i;do{if((n.tag&e)===e){r=void 0;var a=n.create,o=n.inst;r=a(),o.destroy=r}n=n.next}while(n!==i)}}catch(e){l3(t,t.return,e)}}function v1(e,t,n){try{var r=t.updateQueue,i=r===null?null:r.lastEffect;if(i!==null){var a=i.next;r=a;do{if((r.tag&e)===e){var o=r.inst,s=o.destroy;if(s!==void 0){o.destroy=void 0,i=t;var c=n,l=s;try{l()}catch(e){l3(i,c,e)}}}r=r.next}while(r!==a)}}catch(e){l3(t,t.return,e)}}function y1(e){var t=e.updateQueue;if(t!==null){var n=e.stateNode;try{bf(t,n)}catch(t){l3(e,e.return,t)}}}function b1(e,t,n){n.props=vg(e.type,e.memoizedProps),n.state=e.memoizedState;try{n.componentWillUnmount()}catch(n){l3(e,t,n)}}function x1(e,t){try{var n=e.ref;if(n!==null){switch(e.tag){case 26:case 27:case 5:var r=e.stateNode;break;case 30:var i=e.stateNode,a=pc(e.memoizedProps,i);(i.ref===null||i.ref.name!==a)&&(i.ref=e8(a)),r=i.ref;break;case 7:if(e.stateNode===null){var o=new t8(e);f(e.child,!1,v8,o,void 0,void 0),e.stateNode=o}r=e.stateNode;break;default:r=e.stateNode}typeof n==`function`?e.refCleanup=n(r):n.current=r}}catch(n){l3(e,t,n)}}function S1(e,t){var n=e.ref,r=e.refCleanup;if(n!==null){if(typeof r==`function`)try{r()}catch(n){l3(e,t,n)}finally{e.refCleanup=null,(e=e.alternate)!=null&&(e.refCleanup=null)}else if(typeof n==`function`)try{n(null)}catch(n){l3(e,t,n)}else n.current=null}}function C1(e,t){if((e.tag===5||e.tag===27||e.tag===6)&&e.alternate===null&&t!==null)for(var n=0;n<t.length;n++)b8(e.stateNode,t[n])}function w1(e){for(var t=e.return;t!==null&&(e0(t)&&b8(e.stateNode,t.stateNode),!E1(t));)t=t.return}function T1(e){for(var t=e.return;t!==null&&(e0(t)&&x8(e.stateNode,t.stateNode),!E1(t));)t=t.return}function E1(e){return e.tag===5||e.tag===3||e.tag===27}function e0(e){return e&&e.tag===7&&e.stateNode!==null}function t0(e){var t=e.type,n=e.memoizedProps,r=e.stateNode;try{switch(t){case`button`:case`input`:case`select`:case`textarea`:n.autoFocus&&r.focus();break;case`img`:n.src?r.src=n.src:n.srcSet&&(r.srcset=n.srcSet)}}catch(t){l3(e,e.return,t)}}function n0(e,t,n){try{var r=e.stateNode;T6(r,e.type,n,t),r[Sn]=t}catch(t){l3(e,e.return,t)}}function r0(e){return e.tag===5||e.tag===3||e.tag===26||e.tag===27&&hb(e.type)||e.tag===4}function i0(e){e:for(;;){for(;e.sibling===null;){if(e.return===null||r0(e.return))return null;e=e.return}for(e.sibling.return=e.return,e=e.sibling;e.tag!==5&&e.tag!==6&&e.tag!==18;){if(e.tag===27&&hb(e.type)||e.flags&2||e.child===null||e.tag===4)continue e;e.child.return=e,e=e.child}if(!(e.flags&2))return e.stateNode}}function a0(e,t,n,r){var i=e.tag;if(i===5||i===6)i=e.stateNode,t?(n.nodeType===9?n.body:n.nodeName===`HTML`?n.ownerDocument.body:n).insertBefore(i,t):((t=n.nodeType===9?n.body:n.nodeName===`HTML`?n.ownerDocument.body:n).appendChild(i),(n=n._reactRootContainer)!=null||t.onclick!==null||(t.onclick=hi)),C1(e,r),B=!0;else if(i!==4&&(i===27&&(C1(e,r),r=null,hb(e.type)&&(n=e.stateNode,t=null)),(e=e.child)!==null))for(a0(e,t,n,r),e=e.sibling;e!==null;)a0(e,t,n,r),e=e.sibling}function o0(e,t,n,r){var i=e.tag;if(i===5||i===6)i=e.stateNode,t?n.insertBefore(i,t):n.appendChild(i),C1(e,r),B=!0;else if(i!==4&&(i===27&&(C1(e,r),r=null,hb(e.type)&&(n=e.stateNode)),(e=e.child)!==null))for(o0(e,t,n,r),e=e.sibling;e!==null;)o0(e,t,n,r),e=e.sibling}function s0(e){var t=e.stateNode,n=e.memoizedProps;try{for(var r=e.type,i=t.attributes;i.length;)t.removeAttributeNode(i[0]);C6(t,r,n),t[xn]=e,t[Sn]=n}catch(t){l3(e,e.return,t)}}var c0=!1,l0=null;function u0(e){(e.tag===30||e.subtreeFlags&33554432)&&(c0=!0)}var d0=null;function f0(){var e=d0;return d0=null,e}var p0=0;function m0(e,t,n,r,i){return p0=0,h0(e.child,t,n,r,i)}function h0(e,t,n,r,i){for(var a=!1;e!==null;){if(e.tag===5){var o=e.stateNode;if(r!==null){var s=xb(o);r.push(s),s.view&&(a=!0)}else a||xb(o).view&&(a=!0);c0=!0,vb(o,p0===0?t:t+`_`+p0,n),p0++}else e.tag===22&&e.memoizedState!==null||e.tag===30&&i||h0(e.child,t,n,r,i)&&(a=!0);e=e.sibling}return a}function g0(e,t){for(;e!==null;)e.tag===5?yb(e.stateNode,e.memoizedProps):e.tag===22&&e.memoizedState!==null||e.tag===30&&t||g0(e.child,t),e=e.sibling}function _0(e){if(e.subtreeFlags&18874368)for(e=e.child;e!==null;){if((e.tag!==22||e.memoizedState===null)&&(_0(e),e.tag===30&&e.flags&18874368&&e.stateNode.paired)){var t=e.memoizedProps;if(t.name==null||t.name===`auto`)throw Error(i(544));var n=t.name;(t=hc(t.default,t.share))!==`none`&&(m0(e,n,t,null,!1)||g0(e.child,!1))}e=e.sibling}}function v0(e,t){if(e.tag===30){var n=e.stateNode,r=e.memoizedProps,i=pc(r,n),a=hc(r.default,n.paired?r.share:r.enter);a===`none`?_0(e):m0(e,i,a,null,!1)?(_0(e),n.paired||t||r4(e,r.onEnter)):g0(e.child,!1)}else if(e.subtreeFlags&33554432)for(e=e.child;e!==null;)v0(e,t),e=e.sibling;else _0(e)}function y0(e){if(l0!==null&&l0.size!==0){var t=l0;if(e.subtreeFlags&18874368)for(e=e.child;e!==null;){if(e.tag!==22||e.memoizedState===null){if(e.tag===30&&e.flags&18874368){var n=e.memoizedProps,r=n.name;if(r!=null&&r!==`auto`){var i=t.get(r);if(i!==void 0){var a=hc(n.default,n.share);if(a!==`none`&&(m0(e,r,a,null,!1)?(a=e.stateNode,i.paired=a,a.paired=i,r4(e,n.onShare)):g0(e.child,!1)),t.delete(r),t.size===0)break}}}y0(e)}e=e.sibling}}}function b0(e){if(e.tag===30){var t=e.memoizedProps,n=pc(t,e.stateNode),r=l0===null?void 0:l0.get(n),i=hc(t.default,r===void 0?t.exit:t.share);i!==`none`&&(m0(e,n,i,null,!1)?r===void 0?r4(e,t.onExit):(i=e.stateNode,r.paired=i,i.paired=r,l0.delete(n),r4(e,t.onShare)):g0(e.child,!1)),l0!==null&&y0(e)}else if(e.subtreeFlags&33554432)for(e=e.child;e!==null;)b0(e),e=e.sibling;else l0!==null&&y0(e)}function x0(e){for(e=e.child;e!==null;){if(e.tag===30){var t=e.memoizedProps,n=pc(t,e.stateNode);t=hc(t.default,t.update),e.flags&=-5,t!==`none`&&m0(e,n,t,e.memoizedState=[],!1)}else e.subtreeFlags&33554432&&x0(e);e=e.sibling}}function S0(e){if(e.subtreeFlags&18874368)for(e=e.child;e!==null;){if(e.tag!==22||e.memoizedState===null){if(e.tag===30&&e.flags&18874368){var t=e.stateNode;t.paired!==null&&(t.paired=null,g0(e.child,!1))}S0(e)}e=e.sibling}}function C0(e){if(e.tag===30)e.stateNode.paired=null,g0(e.child,!1),S0(e);else if(e.subtreeFlags&33554432)for(e=e.child;e!==null;)C0(e),e=e.sibling;else S0(e)}function w0(e){for(e=e.child;e!==null;)e.tag===30?g0(e.child,!1):e.subtreeFlags&33554432&&w0(e),e=e.sibling}function T0(e,t,n,r,i,a,o){for(var s=!1;t!==null;){if(t.tag===5){var c=t.stateNode;if(a!==null&&p0<a.length){var l=a[p0],u=xb(c);(l.view||u.view)&&(s=!0);var d;if(d=!(e.flags&4)){if(u.clip)d=!0;else{d=l.rect;var f=u.rect;d=d.y!==f.y||d.x!==f.x||d.height!==f.height||d.width!==f.width}}d&&(e.flags|=4),u.abs?u=!l.abs:(l=l.rect,u=u.rect,u=l.height!==u.height||l.width!==u.width),u&&(e.flags|=32)}else e.flags|=32;e.flags&4&&vb(c,p0===0?n:n+`_`+p0,i),s&&e.flags&4||(d0===null&&(d0=[]),d0.push(c,p0===0?r:r+`_`+p0,t.memoizedProps)),p0++}else(t.tag!==22||t.memoizedState===null)&&(t.tag===30&&o?e.flags|=t.flags&32:T0(e,t.child,n,r,i,a,o)&&(s=!0));t=t.sibling}return s}function E0(e,t){for(e=e.child;e!==null;){if(e.tag===30){var n=e.memoizedProps,r=e.stateNode,i=pc(n,r),a=hc(n.default,n.update);if(t){r=r.clones;var o=r===null?null:r.map(Sb)}else o=e.memoizedState,e.memoizedState=null;r=e;var s=e.child;p0=0,i=T0(r,s,i,i,a,o,!1),e.flags&4&&i&&(t||r4(e,n.onUpdate))}else e.subtreeFlags&33554432&&E0(e,t);e=e.sibling}}var ev=!1,K=!1,tv=!1,nv=!1,rv=typeof WeakSet==`function`?WeakSet:Set,iv=null,av=!1,ov=!1,sv=!1,cv=!1;function lv(e,t,n){if(e=e.containerInfo,tb=T5,e=gs(e),_s(e)){if(`selectionStart`in e)var r={start:e.selectionStart,end:e.selectionEnd};else e:{r=(r=e.ownerDocument)&&r.defaultView||window;var i=r.getSelection&&r.getSelection();if(i&&i.rangeCount!==0){r=i.anchorNode;var a=i.anchorOffset,o=i.focusNode;i=i.focusOffset;try{r.nodeType,o.nodeType}catch{r=null;break e}var s=0,c=-1,l=-1,u=0,d=0,f=e,p=null;t:for(;;){for(var m;f!==r||a!==0&&f.nodeType!==3||(c=s+a),f!==o||i!==0&&f.nodeType!==3||(l=s+i),f.nodeType===3&&(s+=f.nodeValue.length),(m=f.firstChild)!==null;)p=f,f=m;for(;;){if(f===e)break t;if(p===r&&++u===a&&(c=s),p===o&&++d===i&&(l=s),(m=f.nextSibling)!==null)break;f=p,p=f.parentNode}f=m}r=c===-1||l===-1?null:{start:c,end:l}}else r=null}r||={start:0,end:0}}else r=null;for(nb={focusedElem:e,selectionRange:r},T5=!1,n=(n&335544064)===n,iv=t,t=n?9270:1024;iv!==null;){if(e=iv,n&&(r=e.deletions)!==null)for(a=0;a<r.length;a++)n&&b0(r[a]);if(e.alternate===null&&e.flags&2)n&&u0(e),uv(n);else{if(e.tag===22){if(r=e.alternate,e.memoizedState!==null){r!==null&&r.memoizedState===null&&n&&b0(r),uv(n);continue}if(r!==null&&r.memoizedState!==null){n&&u0(e),uv(n);continue}}r=e.child,(e.subtreeFlags&t)!==0&&r!==null?(r.return=e,iv=r):(n&&x0(e),uv(n))}}l0=null}function uv(e){for(;iv!==null;){var t=iv,n=e,r=t.alternate,a=t.flags;switch(t.tag){case 0:case 11:case 15:break;case 1:if(a&1024&&r!==null){n=void 0,a=r.memoizedProps,r=r.memoizedState;var o=t.stateNode;try{var s=vg(t.type,a);n=o.getSnapshotBeforeUpdate(s,r),o.__reactInternalSnapshotBeforeUpdate=n}catch(e){l3(t,t.return,e)}}break;case 3:if(a&1024){if(r=t.stateNode.containerInfo,(n=r.nodeType)===9)S8(r);else if(n===1)switch(r.nodeName){case`HEAD`:case`HTML`:case`BODY`:S8(r);break;default:r.textContent=``}}break;case 5:case 26:case 27:case 6:case 4:case 17:break;case 30:n&&r!==null&&(n=pc(r.memoizedProps,r.stateNode),a=t.memoizedProps,(a=hc(a.default,a.update))!==`none`&&m0(r,n,a,r.memoizedState=[],!0));break;default:if(a&1024)throw Error(i(163))}if((r=t.sibling)!==null){r.return=t.return,iv=r;break}iv=t.return}}function dv(e,t,n){var r=n.flags;switch(n.tag){case 0:case 11:case 15:iy(e,n),r&4&&_1(5,n);break;case 1:if(iy(e,n),r&4){if(e=n.stateNode,t===null)try{e.componentDidMount()}catch(e){l3(n,n.return,e)}else{var i=vg(n.type,t.memoizedProps);t=t.memoizedState;try{e.componentDidUpdate(i,t,e.__reactInternalSnapshotBeforeUpdate)}catch(e){l3(n,n.return,e)}}}r&64&&y1(n),r&512&&x1(n,n.return);break;case 3:if(iy(e,n),r&64&&(e=n.updateQueue)!==null){if(t=null,n.child!==null)switch(n.child.tag){case 27:case 5:case 1:t=n.child.stateNode}try{bf(e,t)}catch(e){l3(n,n.return,e)}}break;case 27:t===null&&r&4&&s0(n);case 26:case 5:iy(e,n),t===null&&r&4&&t0(n),r&512&&x1(n,n.return);break;case 12:iy(e,n);break;case 31:iy(e,n),r&4&&bv(e,n);break;case 13:iy(e,n),r&4&&xv(e,n),r&64&&(e=n.memoizedState)!==null&&(e=e.dehydrated)!==null&&(n=p3.bind(null,n),tx(e,n));break;case 22:if(!(r=n.memoizedState!==null||ev)){var a=t!==null&&t.memoizedState!==null||K;t=ev,i=K,ev=r,(K=a)&&!i?(r=2,n.subtreeFlags&8772&&(r|=1),oy(e,n,r)):iy(e,n),ev=t,K=i}break;case 30:iy(e,n),r&512&&x1(n,n.return);break;case 7:r&512&&x1(n,n.return);default:iy(e,n)}}function fv(e,t){for(e=e.child;e!==null;)pv(e,t),e=e.sibling}function pv(e,t){switch(e.tag){case 5:case 26:try{var n=e.stateNode;if(t){var r=n.style;typeof r.setProperty==`function`?r.setProperty(`display`,`none`,`important`):r.display=`none`}else{var i=e.stateNode,a=e.memoizedProps.style,o=a!=null&&a.hasOwnProperty(`display`)?a.display:null;i.style.display=o==null||typeof o==`boolean`?``:(``+o).trim()}}catch(t){l3(e,e.return,t)}mv(e,t);break;case 6:try{e.stateNode.nodeValue=t?``:e.memoizedProps,B=!0}catch(t){l3(e,e.return,t)}break;case 18:try{var s=e.stateNode;t?_b(s,!0):_b(e.stateNode,!1)}catch(t){l3(e,e.return,t)}break;case 22:case 23:e.memoizedState===null&&fv(e,t);break;default:fv(e,t)}}function mv(e,t){if(e.subtreeFlags&67108864)for(e=e.child;e!==null;){e:{var n=e,r=t;switch(n.tag){case 4:pv(n,r);break e;case 22:n.memoizedState===null&&mv(n,r);break e;default:mv(n,r)}}e=e.sibling}}function hv(e){var t=e.alternate;t!==null&&(e.alternate=null,hv(t)),e.child=null,e.deletions=null,e.sibling=null,e.tag===5&&(t=e.stateNode)!==null&&nr(t),e.stateNode=null,e.return=null,e.dependencies=null,e.memoizedProps=null,e.memoizedState=null,e.pendingProps=null,e.stateNode=null,e.updateQueue=null}var gv=null,_v=!1;function vv(e,t,n){for(n=n.child;n!==null;)yv(e,t,n),n=n.sibling}function yv(e,t,n){if(xt&&typeof xt.onCommitFiberUnmount==`function`)try{xt.onCommitFiberUnmount(bt,n)}catch{}switch(n.tag){case 26:K||S1(n,t),vv(e,t,n),n.memoizedState?n.memoizedState.count--:n.stateNode&&!K&&(n=n.stateNode).parentNode.removeChild(n);break;case 27:K||S1(n,t),T1(n);var r=gv,i=_v;hb(n.type)&&(gv=n.stateNode,_v=!1),vv(e,t,n),cx(n.stateNode,n.type,n.memoizedProps),gv=r,_v=i;break;case 5:K||S1(n,t),T1(n);case 6:if(n.tag===6&&T1(n),r=gv,i=_v,gv=null,vv(e,t,n),gv=r,_v=i,gv!==null){if(_v)try{(gv.nodeType===9?gv.body:gv.nodeName===`HTML`?gv.ownerDocument.body:gv).removeChild(n.stateNode),B=!0}catch(e){l3(n,t,e)}else try{gv.removeChild(n.stateNode),B=!0}catch(e){l3(n,t,e)}}break;case 18:gv!==null&&(_v?(e=gv,gb(e.nodeType===9?e.body:e.nodeName===`HTML`?e.ownerDocument.body:e,n.stateNode),w7(e)):gb(gv,n.stateNode));break;case 4:r=gv,i=_v,gv=n.stateNode.containerInfo,_v=!0,vv(e,t,n),gv=r,_v=i;break;case 0:case 11:case 14:case 15:v1(2,n,t),K||v1(4,n,t),vv(e,t,n);break;case 1:K||(S1(n,t),typeof(r=n.stateNode).componentWillUnmount==`function`&&b1(n,t,r)),vv(e,t,n);break;case 21:vv(e,t,n);break;case 22:K=(r=K)||n.memoizedState!==null,vv(e,t,n),K=r;break;case 30:S1(n,t),vv(e,t,n);break;case 7:K||S1(n,t),vv(e,t,n);break;default:vv(e,t,n)}}function bv(e,t){if(t.memoizedState===null&&(e=t.alternate)!==null&&(e=e.memoizedState)!==null){e=e.dehydrated;try{w7(e)}catch(e){l3(t,t.return,e)}}}function xv(e,t){if(t.memoizedState===null&&(e=t.alternate)!==null&&(e=e.memoizedState)!==null&&(e=e.dehydrated)!==null)try{w7(e)}catch(e){l3(t,t.return,e)}}function Sv(e){switch(e.tag){case 31:case 13:case 19:var t=e.stateNode;return t===null&&(t=e.stateNode=new rv),t;case 22:return e=e.stateNode,(t=e._retryCache)===null&&(t=e._retryCache=new rv),t;default:throw Error(i(435,e.tag))}}function Cv(e,t){var n=Sv(e);t.forEach(function(t){if(!n.has(t)){n.add(t);var r=m3.bind(null,e,t);t.then(r,r)}})}function wv(e,t,n){var r=t.deletions;if(r!==null)for(var a=0;a<r.length;a++){var o=r[a],s=e,c=t,l=c;e:for(;l!==null;){switch(l.tag){case 27:if(hb(l.type)){gv=l.stateNode,_v=!1;break e}break;case 5:gv=l.stateNode,_v=!1;break e;case 3:case 4:gv=l.stateNode.containerInfo,_v=!0;break e}l=l.return}if(gv===null)throw Error(i(160));yv(s,c,o),gv=null,_v=!1,(s=o.alternate)!==null&&(s.return=null),o.return=null}if(t.subtreeFlags&13886)for(t=t.child;t!==null;)Ev(t,e,n),t=t.sibling}var Tv=null;function Ev(e,t,n){var r=e.alternate,a=e.flags;switch(e.tag){case 0:case 11:case 14:case 15:if(a&4&&(r=e.updateQueue,(r=r===null?null:r.events)!==null))for(var o=0;o<r.length;o++){var s=r[o];s.ref.impl=s.nextImpl}wv(t,e,n),ey(e),a&4&&(v1(3,e,e.return),_1(3,e),v1(5,e,e.return));break;case 1:wv(t,e,n),ey(e),a&512&&(K||r===null||S1(r,r.return)),a&64&&ev&&(e=e.updateQueue)!==null&&(t=e.callbacks)!==null&&(n=e.shared.hiddenCallbacks,e.shared.hiddenCallbacks=n===null?t:n.concat(t));break;case 26:if(o=Tv,wv(t,e,n),ey(e),a&512&&(K||r===null||S1(r,r.return)),a&4){if(a=r===null?null:r.memoizedState,n=e.memoizedState,r===null){if(n===null){if(e.stateNode===null){if(ev)e.stateNode=ob(e.type,e.memoizedProps,t.containerInfo,e);else{e:{t=e.type,n=e.memoizedProps,a=o.ownerDocument||o;t:switch(t){case`title`:(!(r=a.getElementsByTagName(`title`)[0])||r[er]||r[xn]||r.namespaceURI===`http://www.w3.org/2000/svg`||r.hasAttribute(`itemprop`))&&(r=a.createElement(t),a.head.insertBefore(r,a.querySelector(`head > title`))),C6(r,t,n),r[xn]=e,sr(r),t=r;break e;case`link`:if(o=t5(`link`,`href`,a).get(t+(n.href||``))){for(s=0;s<o.length;s++)if((r=o[s]).getAttribute(`href`)===(n.href==null||n.href===``?null:n.href)&&r.getAttribute(`rel`)===(n.rel==null?null:n.rel)&&r.getAttribute(`title`)===(n.title==null?null:n.title)&&r.getAttribute(`crossorigin`)===(n.crossOrigin==null?null:n.crossOrigin)){o.splice(s,1);break t}}r=a.createElement(t),C6(r,t,n),a.head.appendChild(r);break;case`meta`:if(o=t5(`meta`,`content`,a).get(t+(n.content||``))){for(s=0;s<o.length;s++)if((r=o[s]).getAttribute(`content`)===(n.content==null?null:``+n.content)&&r.getAttribute(`name`)===(n.name==null?null:n.name)&&r.getAttribute(`property`)===(n.property==null?null:n.property)&&r.getAttribute(`http-equiv`)===(n.httpEquiv==null?null:n.httpEquiv)&&r.getAttribute(`charset`)===(n.charSet==null?null:n.charSet)){o.splice(s,1);break t}}r=a.createElement(t),C6(r,t,n),a.head.appendChild(r);break;default:throw Error(i(468,t))}r[xn]=e,sr(r),t=r}e.stateNode=t}}else ev||n5(o,e.type,e.stateNode)}else e.stateNode=Cx(o,n,e.memoizedProps)}else a===n?n===null&&e.stateNode!==null&&n0(e,e.memoizedProps,r.memoizedProps):(a===null?(t=r.stateNode)===null||K||t.parentNode.removeChild(t):a.count--,n===null?ev||n5(o,e.type,e.stateNode):Cx(o,n,e.memoizedProps))}break;case 27:wv(t,e,n),ey(e),a&512&&(K||r===null||S1(r,r.return)),r!==null&&a&4&&n0(e,e.memoizedProps,r.memoizedProps);break;case 5:if(o=tv,tv=!1,wv(t,e,n),tv=o,ey(e),a&512&&(K||r===null||S1(r,r.return)),e.flags&32){t=e.stateNode;try{si(t,``),B=!0}catch(t){l3(e,e.return,t)}}a&4&&e.stateNode!=null&&(t=e.memoizedProps,n0(e,t,r===null?t:r.memoizedProps)),a&1024&&(nv=!0);break;case 6:if(wv(t,e,n),ey(e),a&4){if(e.stateNode===null)throw Error(i(162));t=e.memoizedProps,n=e.stateNode;try{n.nodeValue=t,B=!0}catch(t){l3(e,e.return,t)}}break;case 3:if(B=!1,e5=null,o=Tv,Tv=fx(t.containerInfo),wv(t,e,n),Tv=o,ey(e),a&4&&r!==null&&r.memoizedState.isDehydrated)try{w7(t.containerInfo)}catch(t){l3(e,e.return,t)}nv&&(nv=!1,ty(e)),B=!1;break;case 4:a=tv,tv=ev,r=_r(),o=Tv,Tv=fx(e.stateNode.containerInfo),wv(t,e,n),ey(e),Tv=o,B&&ov&&(sv=!0),B=r,tv=a;break;case 12:wv(t,e,n),ey(e);break;case 31:wv(t,e,n),ey(e),a&4&&(t=e.updateQueue)!==null&&(e.updateQueue=null,Cv(e,t));break;case 13:wv(t,e,n),ey(e),e.child.flags&8192&&e.memoizedState!==null!=(r!==null&&r.memoizedState!==null)&&(d2=dt()),a&4&&(t=e.updateQueue)!==null&&(e.updateQueue=null,Cv(e,t));break;case 22:o=e.memoizedState!==null,s=r!==null&&r.memoizedState!==null;var c=ev,l=K,u=tv;ev=c||o,tv=u||o,K=l||s,wv(t,e,n),K=l,tv=u,ev=c,ey(e),a&8192&&(t=e.stateNode,t._visibility=o?t._visibility&-2:t._visibility|1,!o||r===null||s||ev||K||(t=s||K,n=ev,r=K,ev=o||ev,K=t,ay(e,2),ev=n,K=r),!o&&tv||fv(e,o)),a&4&&(t=e.updateQueue)!==null&&(n=t.retryQueue)!==null&&(t.retryQueue=null,Cv(e,n));break;case 19:wv(t,e,n),ey(e),a&4&&(t=e.updateQueue)!==null&&(e.updateQueue=null,Cv(e,t));break;case 30:a&512&&(K||r===null||S1(r,r.return)),a=_r(),o=ov,s=(n&335544064)===n,c=e.memoizedProps,ov=s&&hc(c.default,c.update)!==`none`,wv(t,e,n),ey(e),s&&r!==null&&B&&(e.flags|=4),ov=o,B=a;break;case 21:break;case 7:a&512&&(K||r===null||S1(r,r.return)),r&&r.stateNode!==null&&(r.stateNode._fragmentFiber=e);default:wv(t,e,n),ey(e)}}function ey(e){var t=e.flags;if(t&2){try{for(var n,r=e.return;r!==null;){if(r0(r)){n=r;break}r=r.return}r=null;for(var a=e.return;a!==null;){if(e0(a)){var o=a.stateNode;r===null?r=[o]:r.push(o)}if(E1(a))break;a=a.return}var s=r;if(n==null)throw Error(i(160));switch(n.tag){case 27:var c=n.stateNode;o0(e,i0(e),c,s);break;case 5:var l=n.stateNode;n.flags&32&&(si(l,``),n.flags&=-33),o0(e,i0(e),l,s);break;case 3:case 4:var u=n.stateNode.containerInfo;a0(e,i0(e),u,s);break;default:throw Error(i(161))}}catch(t){l3(e,e.return,t)}e.flags&=-3}t&4096&&(e.flags&=-4097)}function ty(e){if(e.subtreeFlags&1024)for(e=e.child;e!==null;){var t=e;ty(t),t.tag===5&&t.flags&1024&&(t=t.stateNode,T5=!0,t.reset(),T5=!1),e=e.sibling}}function ny(e,t){if(t.subtreeFlags&9270)for(t=t.child;t!==null;)ry(t,e),t=t.sibling;else E0(t,!1)}function ry(e,t){var n=e.alternate;if(n===null)v0(e,!1);else switch(e.tag){case 3:if(cv=av=!1,f0(),ny(t,e),!av&&!sv){if((e=d0)!==null)for(var r=0;r<e.length;r+=3){n=e[r];var i=e[r+1];yb(n,e[r+2]),(n=n.ownerDocument.documentElement)!==null&&n.animate({opacity:[0,0],pointerEvents:[`none`,`none`]},{duration:0,fill:`forwards`,pseudoElement:`::view-transition-group(`+i+`)`})}e=t.containerInfo,(e=e.nodeType===9?e.documentElement:e.ownerDocument.documentElement)!==null&&e.style.viewTransitionName===``&&(e.style.viewTransitionName=`none`,e.animate({opacity:[0,0],pointerEvents:[`none`,`none`]},{duration:0,fill:`forwards`,pseudoElement:`::view-transition-group(root)`}),e.animate({width:[0,0],height:[0,0]},{duration:0,fill:`forwards`,pseudoElement:`::view-transition`})),cv=!0}d0=null;break;case 5:ny(t,e);break;case 4:r=av,av=!1,ny(t,e),av&&(sv=!0),av=r;break;case 22:e.memoizedState===null&&(n.memoizedState===null?ny(t,e):v0(e,!1));break;case 30:r=av,i=f0(),av=!1,ny(t,e),av&&(e.flags|=4);var a=e.memoizedProps,o=e.stateNode;t=pc(a,o),o=pc(n.memoizedProps,o);var s=hc(a.default,a.update);s===`none`?t=!1:(a=n.memoizedState,n.memoizedState=null,n=e.child,p0=0,t=T0(e,n,t,o,s,a,!0),p0!==(a===null?0:a.length)&&(e.flags|=32)),e.flags&4&&t?(r4(e,e.memoizedProps.onUpdate),d0=i):i!==null&&(i.push.apply(i,d0),d0=i),av=e.flags&32?!0:r;break;default:ny(t,e)}}function iy(e,t){if(t.subtreeFlags&8772)for(t=t.child;t!==null;)dv(e,t.alternate,t),t=t.sibling}function ay(e,t){for(e=e.child;e!==null;){var n=e,r=t;switch(n.tag){case 0:case 11:case 14:case 15:v1(4,n,n.return),ay(n,r);break;case 1:S1(n,n.return);var i=n.stateNode;typeof i.componentWillUnmount==`function`&&b1(n,n.return,i),ay(n,r);break;case 27:r&2&&cx(n.stateNode,n.type,n.memoizedProps);case 5:S1(n,n.return),n.tag!==5&&n.tag!==27||T1(n),ay(n,r);break;case 6:T1(n);break;case 26:S1(n,n.return),i=n.stateNode,n.memoizedState!==null||i===null||K||i.parentNode.removeChild(i),ay(n,r);break;case 22:n.memoizedState===null&&ay(n,r);break;case 30:S1(n,n.return),ay(n,r);break;case 7:S1(n,n.return);default:ay(n,r)}e=e.sibling}}function oy(e,t,n){for(n=t.subtreeFlags&8772?n:n&-2,t=t.child;t!==null;){var r=t.alternate,i=e,a=t,o=a.flags,s=!!(n&1);switch(a.tag){case 0:case 11:case 15:oy(i,a,n),_1(4,a);break;case 1:if(oy(i,a,n),r=a,typeof(i=r.stateNode).componentDidMount==`function`)try{i.componentDidMount()}catch(e){l3(r,r.return,e)}if(r=a,(i=r.updateQueue)!==null){var c=r.stateNode;try{var l=i.shared.hiddenCallbacks;if(l!==null)for(i.shared.hiddenCallbacks=null,i=0;i<l.length;i++)yf(l[i],c)}catch(e){l3(r,r.return,e)}}s&&o&64&&y1(a),x1(a,a.return);break;case 27:n&2&&s0(a);case 5:a.tag!==5&&a.tag!==27||w1(a),oy(i,a,n),s&&r===null&&o&4&&t0(a),x1(a,a.return);break;case 6:w1(a);break;case 26:c=a.stateNode,a.memoizedState!==null||c===null||ev||n5(fx(c.ownerDocument),a.type,c),oy(i,a,n),s&&r===null&&o&4&&t0(a),x1(a,a.return);break;case 12:oy(i,a,n);break;case 31:oy(i,a,n),s&&o&4&&bv(i,a);break;case 13:oy(i,a,n),s&&o&4&&xv(i,a);break;case 22:a.memoizedState===null&&oy(i,a,n),x1(a,a.return);break;case 30:oy(i,a,n),x1(a,a.return);break;case 7:x1(a,a.return);default:oy(i,a,n)}t=t.sibling}}function sy(e,t){var n=null;e!==null&&e.memoizedState!==null&&e.memoizedState.cachePool!==null&&(n=e.memoizedState.cachePool.pool),e=null,t.memoizedState!==null&&t.memoizedState.cachePool!==null&&(e=t.memoizedState.cachePool.pool),e!==n&&(e!=null&&e.refCount++,n!=null&&nd(n))}function cy(e,t){e=null,t.alternate!==null&&(e=t.alternate.memoizedState.cache),(t=t.memoizedState.cache)!==e&&(t.refCount++,e!=null&&nd(e))}function ly(e,t,n,r){var i=(n&335544064)===n;if(t.subtreeFlags&(i?10262:10256))for(t=t.child;t!==null;)uy(e,t,n,r),t=t.sibling;else i&&w0(t)}function uy(e,t,n,r){var i=(n&335544064)===n;i&&t.alternate===null&&t.return!==null&&t.return.alternate!==null&&C0(t);var a=t.flags;switch(t.tag){case 0:case 11:case 15:ly(e,t,n,r),a&2048&&_1(9,t);break;case 1:ly(e,t,n,r);break;case 3:ly(e,t,n,r),i&&cv&&(e=e.containerInfo,(e=e.nodeType===9?e.body:e.nodeName===`HTML`?e.ownerDocument.body:e).style.viewTransitionName===`root`&&(e.style.viewTransitionName=``),(e=e.ownerDocument.documentElement)!==null&&e.style.viewTransitionName===`none`&&(e.style.viewTransitionName=``)),a&2048&&(a=null,t.alternate!==null&&(a=t.alternate.memoizedState.cache),(t=t.memoizedState.cache)!==a&&(t.refCount++,a!=null&&nd(a)));break;case 12:if(a&2048){ly(e,t,n,r),a=t.stateNode;try{var o=t.memoizedProps,s=o.id,c=o.onPostCommit;typeof c==`function`&&c(s,t.alternate===null?`mount`:`update`,a.passiveEffectDuration,-0)}catch(e){l3(t,t.return,e)}}else ly(e,t,n,r);break;case 31:case 13:ly(e,t,n,r);break;case 23:break;case 22:o=t.stateNode,s=t.alternate,t.memoizedState===null?(i&&s!==null&&s.memoizedState!==null&&C0(t),o._visibility&2?ly(e,t,n,r):(o._visibility|=2,dy(e,t,n,r,!!(t.subtreeFlags&10256)||!1))):(i&&s!==null&&s.memoizedState===null&&C0(s),o._visibility&2?ly(e,t,n,r):fy(e,t)),a&2048&&sy(s,t);break;case 24:ly(e,t,n,r),a&2048&&cy(t.alternate,t);break;case 30:i&&(a=t.alternate)!==null&&(g0(a.child,!0),g0(t.child,!0)),ly(e,t,n,r);break;default:ly(e,t,n,r)}}function dy(e,t,n,r,i){for(i&&=!!(t.subtreeFlags&10256)||!1,t=t.child;t!==null;){var a=e,o=t,s=n,c=r,l=o.flags;switch(o.tag){case 0:case 11:case 15:dy(a,o,s,c,i),_1(8,o);break;case 23:break;case 22:var u=o.stateNode;o.memoizedState===null?(u._visibility|=2,dy(a,o,s,c,i)):u._visibility&2?dy(a,o,s,c,i):fy(a,o),i&&l&2048&&sy(o.alternate,o);break;case 24:dy(a,o,s,c,i),i&&l&2048&&cy(o.alternate,o);break;default:dy(a,o,s,c,i)}t=t.sibling}}function fy(e,t){if(t.subtreeFlags&10256)for(t=t.child;t!==null;){var n=e,r=t,i=r.flags;switch(r.tag){case 22:fy(n,r),i&2048&&sy(r.alternate,r);break;case 24:fy(n,r),i&2048&&cy(r.alternate,r);break;default:fy(n,r)}t=t.sibling}}var py=8192;function my(e,t,n){if(e.subtreeFlags&py)for(e=e.child;e!==null;)hy(e,t,n),e=e.sibling}function hy(e,t,n){switch(e.tag){case 26:my(e,t,n),e.flags&py&&(e.memoizedState===null?(e=e.stateNode,(t&335544128)===t&&s5(n,e)):c5(n,Tv,e.memoizedState,e.memoizedProps));break;case 5:my(e,t,n),e.flags&py&&(e=e.stateNode,(t&335544128)===t&&s5(n,e));break;case 3:case 4:var r=Tv;Tv=fx(e.stateNode.containerInfo),my(e,t,n),Tv=r;break;case 22:e.memoizedState===null&&((r=e.alternate)!==null&&r.memoizedState!==null?(r=py,py=16777216,my(e,t,n),py=r):my(e,t,n));break;case 30:if((e.flags&py)!==0&&(r=e.memoizedProps.name)!=null&&r!==`auto`){var i=e.stateNode;i.paired=null,l0===null&&(l0=new Map),l0.set(r,i)}my(e,t,n);break;default:my(e,t,n)}}function gy(e){var t=e.alternate;if(t!==null&&(e=t.child)!==null){t.child=null;do t=e.sibling,e.sibling=null,e=t;while(e!==null)}}function _y(e){var t=e.deletions;if(e.flags&16){if(t!==null)for(var n=0;n<t.length;n++){var r=t[n];iv=r,by(r,e)}gy(e)}if(e.subtreeFlags&10256)for(e=e.child;e!==null;)vy(e),e=e.sibling}function vy(e){switch(e.tag){case 0:case 11:case 15:_y(e),e.flags&2048&&v1(9,e,e.return);break;case 3:case 12:_y(e);break;case 22:var t=e.stateNode;e.memoizedState!==null&&t._visibility&2&&(e.return===null||e.return.tag!==13)?(t._visibility&=-3,yy(e)):_y(e);break;default:_y(e)}}function yy(e){var t=e.deletions;if(e.flags&16){if(t!==null)for(var n=0;n<t.length;n++){var r=t[n];iv=r,by(r,e)}gy(e)}for(e=e.child;e!==null;){switch((t=e).tag){case 0:case 11:case 15:v1(8,t,t.return),yy(t);break;case 22:(n=t.stateNode)._visibility&2&&(n._visibility&=-3,yy(t));break;default:yy(t)}e=e.sibling}}function by(e,t){for(;iv!==null;){var n=iv;switch(n.tag){case 0:case 11:case 15:v1(8,n,t);break;case 23:case 22:if(n.memoizedState!==null&&n.memoizedState.cachePool!==null){var r=n.memoizedState.cachePool.pool;r!=null&&r.refCount++}break;case 24:nd(n.memoizedState.cache)}if((r=n.child)!==null)r.return=n,iv=r;else for(n=e;iv!==null;){r=iv;var i=r.sibling,a=r.return;if(hv(r),r===n){iv=null;break}if(i!==null){i.return=a,iv=i;break}iv=a}}}var xy={getCacheForType:function(e){var t=xu(ed),n=t.data.get(e);return n===void 0&&(n=e(),t.data.set(e,n)),n},cacheSignal:function(){return xu(ed).controller.signal}},Sy=typeof WeakMap==`function`?WeakMap:Map,q=0,Cy=null,J=null,Y=0,X=0,wy=null,Ty=!1,Ey=!1,e2=!1,t2=0,n2=0,r2=0,i2=0,a2=0,o2=0,s2=0,c2=null,l2=null,u2=!1,d2=0,f2=0,p2=1/0,m2=null,h2=null,g2=0,_2=null,v2=null,y2=0,b2=0,x2=null,S2=null,C2=null,w2=null,T2=null,E2=0,e4=null;function t4(){return q&2&&Y!==0?Y&-Y:I.T===null?vn():t6()}function n4(){if(o2===0){if(!(Y&536870912)||H){var e=nn;!((nn<<=1)&3932160)&&(nn=262144),o2=e}else o2=536870912}return(e=Ef.current)!==null&&(e.flags|=32),o2}function r4(e,t){if(t!=null){var n=e.stateNode,r=n.ref;r===null&&(r=n.ref=e8(pc(e.memoizedProps,n))),w2===null&&(w2=[]),w2.push(t.bind(null,r))}}function i4(e,t,n){(e===Cy&&(X===2||X===9)||e.cancelPendingCommit!==null)&&(d4(e,0),c4(e,Y,o2,!1)),dn(e,n),q&2&&e===Cy||(e===Cy&&(!(q&2)&&(i2|=n),n2===4&&c4(e,Y,o2,!1)),x3(e))}function a4(e,t,n){if(q&6)throw Error(i(327));var r=!n&&!(t&127)&&(t&e.expiredLanes)===0||sn(e,t),a=r?v4(e,t):Z(e,t,!0),o=r;do{if(a===0){Ey&&!r&&c4(e,t,0,!1);break}if(n=e.current.alternate,o&&!s4(n))a=Z(e,t,!1),o=!1;else{if(a===2){if(o=t,e.errorRecoveryDisabledLanes&o)var s=0;else s=e.pendingLanes&-536870913,s=s===0?s&536870912?536870912:0:s;if(s!==0){t=s;e:{var c=e;a=c2;var l=c.current.memoizedState.isDehydrated;if(l&&(d4(c,s).flags|=256),(s=Z(c,s,!1))!==2&&s!==6){if(e2&&!l){c.errorRecoveryDisabledLanes|=o,i2|=o,a=4;break e}o=l2,l2=a,o!==null&&(l2===null?l2=o:l2.push.apply(l2,o))}a=s}if(o=!1,a!==2)continue}}if(a===1){d4(e,0),c4(e,t,0,!0);break}e:{switch(r=e,o=a){case 0:case 1:throw Error(i(345));case 4:if((t&4194048)!==t&&(t&62914560)!==t)break;case 6:c4(r,t,o2,!Ty);break e;case 2:l2=null;break;case 3:case 5:break;default:throw Error(i(329))}if((t&62914560)===t&&(a=d2+300-dt(),10<a)){if(c4(r,t,o2,!Ty),on(r,0,!0)!==0)break e;y2=t,r.timeoutHandle=lb(o4.bind(null,r,n,l2,m2,u2,t,o2,i2,s2,Ty,o,`Throttled`,-0,0),a);break e}o4(r,n,l2,m2,u2,t,o2,i2,s2,Ty,o,null,-0,0)}break}}while(1);x3(e)}function o4(e,t,n,r,i,a,o,s,c,l,u,d,f,p){e.timeoutHandle=-1;var m=t.subtreeFlags,h=(a&335544064)===a;d=null,(h||m&8192||(m&16785408)==16785408)&&(d={stylesheets:null,count:0,imgCount:0,imgBytes:0,suspenseyImages:[],waitingForImages:!0,waitingForViewTransition:!1,unsuspend:hi},l0=null,hy(t,a,d),h&&(m=d,h=e.containerInfo,(h=(h.nodeType===9?h:h.ownerDocument).__reactViewTransition)!=null&&(m.count++,m.waitingForViewTransition=!0,m=f5.bind(m),h.finished.then(m,m))),m=(a&62914560)===a?d2-dt():(a&4194048)===a?f2-dt():0,(m=u5(d,m))!==null)?(y2=a,e.cancelPendingCommit=m(T4.bind(null,e,t,a,n,r,i,o,s,c,l,u,d,null,f,p)),c4(e,a,o,!l)):T4(e,t,a,n,r,i,o,s,c,l,u,d)}function s4(e){for(var t=e;;){var n=t.tag;if((n===0||n===11||n===15)&&t.flags&16384&&(n=t.updateQueue)!==null&&(n=n.stores)!==null)for(var r=0;r<n.length;r++){var i=n[r],a=i.getSnapshot;i=i.value;try{if(!us(a(),i))return!1}catch{return!1}}if(n=t.child,t.subtreeFlags&16384&&n!==null)n.return=t,t=n;else{if(t===e)break;for(;t.sibling===null;){if(t.return===null||t.return===e)return!0;t=t.return}t.sibling.return=t.return,t=t.sibling}}return!0}function c4(e,t,n,r){t=cn(e,t),t&=~a2,t&=~i2,e.suspendedLanes|=t,e.pingedLanes&=~t,r&&(e.warmLanes|=t),r=e.expirationTimes;for(var i=t;0<i;){var a=31-Ct(i),o=1<<a;r[a]=-1,i&=~o}n!==0&&pn(e,n,t)}function l4(){return q&6?!0:(S3(0,!1),!1)}function u4(){if(J!==null){if(X===0)var e=J.return;else e=J,pu=fu=null,em(e),ef=null,tf=0,e=J;for(;e!==null;)g1(e.alternate,e),e=e.return;J=null}}function d4(e,t){var n=e.timeoutHandle;return n!==-1&&(e.timeoutHandle=-1,ub(n)),(n=e.cancelPendingCommit)!==null&&(e.cancelPendingCommit=null,n()),y2=0,u4(),Cy=e,J=n=rl(e.current,null),Y=t,X=0,wy=null,Ty=!1,Ey=sn(e,t),e2=!1,s2=o2=a2=i2=r2=n2=0,l2=c2=null,u2=!1,t2=cn(e,t),bc(),n}function f4(e,t){U=null,I.H=ug,t===_d||t===yd?(t=Td(),X=3):t===vd?(t=Td(),X=4):X=t===t_?8:typeof t==`object`&&t&&typeof t.then==`function`?6:1,wy=t,J===null&&(n2=1,Sg(e,dl(t,e.current)))}function p4(){var e=Ef.current;return e===null?!0:(Y&4194048)===Y?ep===null:(Y&62914560)===Y||Y&536870912?e===ep:!1}function m4(){var e=I.H;return I.H=ug,e===null?ug:e}function h4(){var e=I.A;return I.A=xy,e}function g4(){n2=4,Ty||(Y&4194048)!==Y&&Ef.current!==null||(Ey=!0),!(r2&0x7ffffff)&&!(i2&0x7ffffff)||Cy===null||c4(Cy,Y,o2,!1)}function Z(e,t,n){var r=q;q|=2;var i=m4(),a=h4();(Cy!==e||Y!==t)&&(m2=null,d4(e,t)),t=!1;var o=n2;e:do try{if(X!==0&&J!==null){var s=J,c=wy;switch(X){case 8:u4(),o=6;break e;case 3:case 2:case 9:case 6:Ef.current===null&&(t=!0);var l=X;if(X=0,wy=null,S4(e,s,c,l),n&&Ey){o=0;break e}break;default:l=X,X=0,wy=null,S4(e,s,c,l)}}_4(),o=n2;break}catch(t){f4(e,t)}while(1);return t&&e.shellSuspendCounter++,pu=fu=null,q=r,I.H=i,I.A=a,J===null&&(Cy=null,Y=0,bc()),o}function _4(){for(;J!==null;)b4(J)}function v4(e,t){var n=q;q|=2;var r=m4(),a=h4();Cy!==e||Y!==t?(m2=null,p2=dt()+500,d4(e,t)):Ey=sn(e,t);e:do try{if(X!==0&&J!==null){t=J;var o=wy;t:switch(X){case 1:X=0,wy=null,S4(e,t,o,1);break;case 2:case 9:if(xd(o)){X=0,wy=null,x4(t);break}t=function(){X!==2&&X!==9||Cy!==e||(X=7),x3(e)},o.then(t,t);break e;case 3:X=7;break e;case 4:X=5;break e;case 7:xd(o)?(X=0,wy=null,x4(t)):(X=0,wy=null,S4(e,t,o,7));break;case 5:var s=null;switch(J.tag){case 26:s=J.memoizedState;case 5:case 27:var c=J;if(s?a5(s):c.stateNode.complete){X=0,wy=null;var l=c.sibling;if(l!==null)J=l;else{var u=c.return;u===null?J=null:(J=u,C4(u))}break t}}X=0,wy=null,S4(e,t,o,5);break;case 6:X=0,wy=null,S4(e,t,o,6);break;case 8:u4(),n2=6;break e;default:throw Error(i(462))}}y4();break}catch(t){f4(e,t)}while(1);return pu=fu=null,I.H=r,I.A=a,q=n,J===null?(Cy=null,Y=0,bc(),n2):0}function y4(){for(;J!==null&&!lt();)b4(J)}function b4(e){var t=s1(e.alternate,e,t2);e.memoizedProps=e.pendingProps,t===null?C4(e):J=t}function x4(e){var t=e,n=t.alternate;switch(t.tag){case 15:case 0:t=h_(n,t,t.pendingProps,t.type,void 0,Y);break;case 11:t=h_(n,t,t.pendingProps,t.type.render,t.ref,Y);break;case 5:em(t);var r=t;r===El&&(H?(ou(r),r.tag===5&&r.stateNode!=null&&(eu=r.stateNode)):(ou(r),H=!0));default:g1(n,t),t=J=il(t,t2),t=s1(n,t,t2)}e.memoizedProps=e.pendingProps,t===null?C4(e):J=t}function S4(e,t,n,r){pu=fu=null,em(t),ef=null,tf=0;var i=t.return;try{if(e_(e,i,t,n,Y)){n2=1,Sg(e,dl(n,e.current)),J=null;return}}catch(t){if(i!==null)throw J=i,t;n2=1,Sg(e,dl(n,e.current)),J=null;return}t.flags&32768?(H||r===1?e=!0:Ey||Y&536870912?e=!1:(Ty=e=!0,(r===2||r===9||r===3||r===6)&&(r=Ef.current)!==null&&r.tag===13&&(r.flags|=16384)),w4(t,e)):C4(t)}function C4(e){var t=e;do{if(t.flags&32768){w4(t,Ty);return}e=t.return;var n=m1(t.alternate,t,t2);if(n!==null){J=n;return}if((t=t.sibling)!==null){J=t;return}J=t=e}while(t!==null);n2===0&&(n2=5)}function w4(e,t){do{var n=h1(e.alternate,e);if(n!==null){n.flags&=32767,J=n;return}if((n=e.return)!==null&&(n.flags|=32768,n.subtreeFlags=0,n.deletions=null),!t&&(e=e.sibling)!==null){J=e;return}J=e=n}while(e!==null);n2=6,J=null}function T4(e,t,n,r,a,o,s,c,l,u,d,f){e.cancelPendingCommit=null;do o3();while(g2!==0);if(q&6)throw Error(i(327));if(t!==null){if(t===e.current)throw Error(i(177));e===Cy&&(J=Cy=null,Y=0),v2=t,_2=e,y2=n,x2=a,S2=r,E4(e,t,n,s,c,l,f)}}function E4(e,t,n,r,i,a,o){var s=t.lanes|t.childLanes;if(b2=s,s|=yc,fn(e,n,s,r,i,a),w2=null,(n&335544064)===n?(T2=function(e){var t=e.transitionTypes;return e.transitionTypes=null,t}(e),r=10262):(T2=null,r=10256),(t.subtreeFlags&r)!==0||(t.flags&r)!==0?(e.callbackNode=null,e.callbackPriority=0,function(e,t){return st(e,t)}(ht,function(){return s3(),null})):(e.callbackNode=null,e.callbackPriority=0),c0=!1,r=!!(t.flags&13878),t.subtreeFlags&13878||r){r=I.T,I.T=null,i=L.p,L.p=2,a=q,q|=4;try{lv(e,t,n)}finally{q=a,L.p=i,I.T=r}}g2=1,c0?C2=Tb(o,e.containerInfo,T2,n3,r3,t3,i3,s3,e3,null,null):(n3(),r3(),i3())}function e3(e){g2!==0&&(0,_2.onRecoverableError)(e,{componentStack:null})}function t3(){g2===3&&(g2=0,ry(v2,_2),g2=4)}function n3(){if(g2===1){g2=0;var e=_2,t=v2,n=y2,r=!!(t.flags&13878);if(t.subtreeFlags&13878||r){r=I.T,I.T=null;var i=L.p;L.p=2;var a=q;q|=4;try{ov=sv=!1,Ev(t,e,n),n=nb;var o=gs(e.containerInfo),s=n.focusedElem,c=n.selectionRange;if(o!==s&&s&&s.ownerDocument&&hs(s.ownerDocument.documentElement,s)){if(c!==null&&_s(s)){var l=c.start,u=c.end;if(u===void 0&&(u=l),`selectionStart`in s)s.selectionStart=l,s.selectionEnd=Math.min(u,s.value.length);else{var d=s.ownerDocument||document,f=d&&d.defaultView||window;if(f.getSelection){var p=f.getSelection(),m=s.textContent.length,h=Math.min(c.start,m),g=c.end===void 0?h:Math.min(c.end,m);!p.extend&&h>g&&(o=g,g=h,h=o);var _=ms(s,h),v=ms(s,g);if(_&&v&&(p.rangeCount!==1||p.anchorNode!==_.node||p.anchorOffset!==_.offset||p.focusNode!==v.node||p.focusOffset!==v.offset)){var y=d.createRange();y.setStart(_.node,_.offset),p.removeAllRanges(),h>g?(p.addRange(y),p.extend(v.node,v.offset)):(y.setEnd(v.node,v.offset),p.addRange(y))}}}}for(d=[],p=s;p=p.parentNode;)p.nodeType===1&&d.push({element:p,left:p.scrollLeft,top:p.scrollTop});for(typeof s.focus==`function`&&s.focus(),s=0;s<d.length;s++){var b=d[s];b.element.scrollLeft=b.left,b.element.scrollTop=b.top}}T5=!!tb,nb=tb=null}finally{q=a,L.p=i,I.T=r}}e.current=t,g2=2}}function r3(){if(g2===2){g2=0;var e=_2,t=v2,n=!!(t.flags&8772);if(t.subtreeFlags&8772||n){n=I.T,I.T=null;var r=L.p;L.p=2;var i=q;q|=4;try{dv(e,t.alternate,t)}finally{q=i,L.p=r,I.T=n}}g2=3}}function i3(){if(g2===4||g2===3){g2=0;var e=C2;C2=null,ut();var t=_2,n=v2,r=y2,i=S2,a=(r&335544064)===r?10262:10256;if((n.subtreeFlags&a)!==0||(n.flags&a)!==0?g2=5:(g2=0,v2=_2=null,a3(t,t.pendingLanes)),(a=t.pendingLanes)===0&&(h2=null),_n(r),n=n.stateNode,xt&&typeof xt.onCommitFiberRoot==`function`)try{xt.onCommitFiberRoot(bt,n,void 0,(n.current.flags&128)==128)}catch{}if(i!==null){n=I.T,a=L.p,L.p=2,I.T=null;try{for(var o=t.onRecoverableError,s=0;s<i.length;s++){var c=i[s];o(c.value,{componentStack:c.stack})}}finally{I.T=n,L.p=a}}if(i=w2,o=T2,T2=null,i!==null&&(w2=null,o===null&&(o=[]),e!==null))for(c=0;c<i.length;c++)(n=(0,i[c])(o))!==void 0&&e.finished.finally(n);y2&3&&o3(),x3(t),a=t.pendingLanes,r&261930&&a&42?t===e4?E2++:(E2=0,e4=t):(E2=0,e4=null),S3(0,!1)}}function a3(e,t){(e.pooledCacheLanes&=t)===0&&(t=e.pooledCache)!=null&&(e.pooledCache=null,nd(t))}function o3(){return C2!==null&&(C2.skipTransition(),C2=null),n3(),r3(),i3(),s3()}function s3(){if(g2!==5)return!1;var e=_2,t=b2;b2=0;var n=_n(y2),r=I.T,a=L.p;try{L.p=32>n?32:n,I.T=null,n=x2,x2=null;var o=_2,s=y2;if(g2=0,v2=_2=null,y2=0,q&6)throw Error(i(331));var c=q;if(q|=4,vy(o.current),uy(o,o.current,s,n),q=c,S3(0,!1),xt&&typeof xt.onPostCommitFiberRoot==`function`)try{xt.onPostCommitFiberRoot(bt,o)}catch{}return!0}finally{L.p=a,I.T=r,a3(e,t)}}function c3(e,t,n){t=dl(n,t),t=wg(e.stateNode,t,2),(e=pf(e,t,2))!==null&&(dn(e,2),x3(e))}function l3(e,t,n){if(e.tag===3)c3(e,e,n);else for(;t!==null;){if(t.tag===3){c3(t,e,n);break}if(t.tag===1){var r=t.stateNode;if(typeof t.type.getDerivedStateFromError==`function`||typeof r.componentDidCatch==`function`&&(h2===null||!h2.has(r))){e=dl(n,e),n=Tg(2),(r=pf(t,n,2))!==null&&(Eg(n,r,t,e),dn(r,2),x3(r));break}}t=t.return}}function u3(e,t,n){var r=e.pingCache;if(r===null){r=e.pingCache=new Sy;var i=new Set;r.set(t,i)}else(i=r.get(t))===void 0&&(i=new Set,r.set(t,i));i.has(n)||(e2=!0,i.add(n),e=d3.bind(null,e,t,n),t.then(e,e))}function d3(e,t,n){var r=e.pingCache;r!==null&&r.delete(t),e.pingedLanes|=e.suspendedLanes&n,e.warmLanes&=~n,Cy===e&&(Y&n)===n&&(n2===4||n2===3&&(Y&62914560)===Y&&300>dt()-d2?q&2?a2|=n:d4(e,0):a2|=n,s2===Y&&(s2=0)),x3(e)}function f3(e,t){t===0&&(t=un()),(e=Cc(e,t))!==null&&(dn(e,t),x3(e))}function p3(e){var t=e.memoizedState,n=0;t!==null&&(n=t.retryLane),f3(e,n)}function m3(e,t){var n=0;switch(e.tag){case 31:case 13:var r=e.stateNode,a=e.memoizedState;a!==null&&(n=a.retryLane);break;case 19:r=e.stateNode;break;case 22:r=e.stateNode._retryCache;break;default:throw Error(i(314))}r!==null&&r.delete(t),f3(e,n)}var h3=null,g3=null,_3=!1,v3=!1,y3=!1,b3=0;function x3(e){e!==g3&&e.next===null&&(g3===null?h3=g3=e:g3=g3.next=e),v3=!0,_3||(_3=!0,pb(function(){q&6?st(pt,C3):w3()}))}function S3(e,t){if(!y3&&v3){y3=!0;do for(var n=!1,r=h3;r!==null;){if(!t){if(e!==0){var i=r.pendingLanes;if(i===0)var a=0;else{var o=r.suspendedLanes,s=r.pingedLanes;a=(1<<31-Ct(42|e)+1)-1,a&=i&~(o&~s),a=a&0xc000095?a&0xc000095|1:a?a|2:0}a!==0&&(n=!0,e6(r,a))}else a=Y,!((a=on(r,r===Cy?a:0,r.cancelPendingCommit!==null||r.timeoutHandle!==-1))&3)||sn(r,a)||(n=!0,e6(r,a))}r=r.next}while(n);y3=!1}}function C3(){w3()}function w3(){v3=_3=!1;var e=0;b3!==0&&function(){var e=window.event;return e&&e.type===`popstate`?e!==cb&&(cb=e,!0):(cb=null,!1)}()&&(e=b3);for(var t=dt(),n=null,r=h3;r!==null;){var i=r.next,a=T3(r,t);a===0?(r.next=null,n===null?h3=i:n.next=i,i===null&&(g3=n)):(n=r,(e!==0||a&3)&&(v3=!0)),r=i}g2!==0&&g2!==5||S3(e,!1),b3!==0&&(b3=0)}function T3(e,t){for(var n=e.suspendedLanes,r=e.pingedLanes,i=e.expirationTimes,a=e.pendingLanes&-62914561;0<a;){var o=31-Ct(a),s=1<<o,c=i[o];c===-1?((s&n)===0||(s&r)!==0)&&(i[o]=ln(s,t)):c<=t&&(e.expiredLanes|=s),a&=~s}if(t=Cy,n=Y,n=on(e,e===t?n:0,e.cancelPendingCommit!==null||e.timeoutHandle!==-1),r=e.callbackNode,n===0||e===t&&(X===2||X===9)||e.cancelPendingCommit!==null)return r!==null&&r!==null&&ct(r),e.callbackNode=null,e.callbackPriority=0;if(!(n&3)||sn(e,n)){if((t=n&-n)===e.callbackPriority)return t;switch(r!==null&&ct(r),_n(n)){case 2:case 8:n=mt;break;case 32:n=ht;break;case 268435456:n=_t;break;default:n=ht}return r=E3.bind(null,e),n=st(n,r),e.callbackPriority=t,e.callbackNode=n,t}return r!==null&&r!==null&&ct(r),e.callbackPriority=2,e.callbackNode=null,2}function E3(e,t){if(g2!==0&&g2!==5)return e.callbackNode=null,e.callbackPriority=0,null;var n=e.callbackNode;if(o3()&&e.callbackNode!==n)return null;var r=Y;return(r=on(e,e===Cy?r:0,e.cancelPendingCommit!==null||e.timeoutHandle!==-1))===0?null:(a4(e,r,t),T3(e,dt()),e.callbackNode!=null&&e.callbackNode===n?E3.bind(null,e):null)}function e6(e,t){if(o3())return null;a4(e,t,!0)}function t6(){if(b3===0){var e=sd;e===0&&(e=tn,!((tn<<=1)&261888)&&(tn=256)),b3=e}return b3}function n6(e){return e==null||typeof e==`symbol`||typeof e==`boolean`?null:typeof e==`function`?e:mi(e)}function r6(e,t,n,r,i){if(t===`submit`&&n&&n.stateNode===i){var a=n6((i[Sn]||null).action),o=r.submitter;o&&(t=(t=o[Sn]||null)?n6(t.formAction):o.getAttribute(`formAction`))!==null&&(a=t,o=null);var s=new ca(`action`,`action`,null,r,i);e.push({event:s,listeners:[{instance:null,listener:function(){if(r.defaultPrevented){if(b3!==0){var e=new FormData(i,o);Ch(n,{pending:!0,data:e,method:i.method,action:a},null,e)}}else typeof a==`function`&&(s.preventDefault(),e=new FormData(i,o),Ch(n,{pending:!0,data:e,method:i.method,action:a},a,e))},currentTarget:i}]})}}for(var i6=0;i6<uc.length;i6++){var a6=uc[i6];dc(a6.toLowerCase(),`on`+(a6[0].toUpperCase()+a6.slice(1)))}dc(nc,`onAnimationEnd`),dc(rc,`onAnimationIteration`),dc(ic,`onAnimationStart`),dc(`dblclick`,`onDoubleClick`),dc(`focusin`,`onFocus`),dc(`focusout`,`onBlur`),dc(ac,`onTransitionRun`),dc(oc,`onTransitionStart`),dc(sc,`onTransitionCancel`),dc(cc,`onTransitionEnd`),fr(`onMouseEnter`,[`mouseout`,`mouseover`]),fr(`onMouseLeave`,[`mouseout`,`mouseover`]),fr(`onPointerEnter`,[`pointerout`,`pointerover`]),fr(`onPointerLeave`,[`pointerout`,`pointerover`]),dr(`onChange`,`change click focusin focusout input keydown keyup selectionchange`.split(` `)),dr(`onSelect`,`focusout contextmenu dragend focusin keydown keyup mousedown mouseup selectionchange`.split(` `)),dr(`onBeforeInput`,[`compositionend`,`keypress`,`textInput`,`paste`]),dr(`onCompositionEnd`,`compositionend focusout keydown keypress keyup mousedown`.split(` `)),dr(`onCompositionStart`,`compositionstart focusout keydown keypress keyup mousedown`.split(` `)),dr(`onCompositionUpdate`,`compositionupdate focusout keydown keypress keyup mousedown`.split(` `));var o6=`abort canplay canplaythrough durationchange emptied encrypted ended error loadeddata loadedmetadata loadstart pause play playing progress ratechange resize seeked seeking stalled suspend timeupdate volumechange waiting`.split(` `),s6=new Set(`beforetoggle cancel close invalid load scroll scrollend toggle`.split(` `).concat(o6));function c6(e,t){t=!!(t&4);for(var n=0;n<e.length;n++){var r=e[n],i=r.event;r=r.listeners;e:{var a=void 0;if(t)for(var o=r.length-1;0<=o;o--){var s=r[o],c=s.instance,l=s.currentTarget;if(s=s.listener,c!==a&&i.isPropagationStopped())break e;a=s,i.currentTarget=l;try{a(i)}catch(e){gc(e)}i.currentTarget=null,a=c}else for(o=0;o<r.length;o++){if(s=r[o],c=s.instance,l=s.currentTarget,s=s.listener,c!==a&&i.isPropagationStopped())break e;a=s,i.currentTarget=l;try{a(i)}catch(e){gc(e)}i.currentTarget=null,a=c}}}}function Q(e,t){var n=t[z];n===void 0&&(n=t[z]=new Set);var r=e+`__bubble`;n.has(r)||(f6(t,e,2,!1),n.add(r))}function l6(e,t,n){var r=0;t&&(r|=4),f6(n,e,r,t)}var u6=`_reactListening`+Math.random().toString(36).slice(2);function d6(e){if(!e[u6]){e[u6]=!0,lr.forEach(function(t){t!==`selectionchange`&&(s6.has(t)||l6(t,!1,e),l6(t,!0,e))});var t=e.nodeType===9?e:e.ownerDocument;t===null||t[u6]||(t[u6]=!0,l6(`selectionchange`,!1,t))}}function f6(e,t,n,r){switch(a7(t)){case 2:var i=E5;break;case 8:i=e7;break;default:i=t7}n=i.bind(null,t,n,e),i=void 0,!wi||t!==`touchstart`&&t!==`touchmove`&&t!==`wheel`||(i=!0),r?i===void 0?e.addEventListener(t,n,!0):e.addEventListener(t,n,{capture:!0,passive:i}):i===void 0?e.addEventListener(t,n,!1):e.addEventListener(t,n,{passive:i})}function p6(e,t,n,r,i){var o=r;if(!(t&1)&&!(t&2)&&r!==null)e:for(;;){if(r===null)return;var s=r.tag;if(s===3||s===4){var c=r.stateNode.containerInfo;if(c===i)break;if(s===4)for(s=r.return;s!==null;){var l=s.tag;if((l===3||l===4)&&s.stateNode.containerInfo===i)return;s=s.return}for(;c!==null;){if((s=rr(c))===null)return;if((l=s.tag)===5||l===6||l===26||l===27){r=o=s;continue e}c=c.parentNode}}r=r.return}Si(function(){var r=o,i=_i(n),s=[];e:{var c=lc.get(e);if(c!==void 0){var l=ca,u=e;switch(e){case`keypress`:if(ra(n)===0)break e;case`keydown`:case`keyup`:l=Ea;break;case`focusin`:u=`focus`,l=_a;break;case`focusout`:u=`blur`,l=_a;break;case`beforeblur`:case`afterblur`:l=_a;break;case`click`:if(n.button===2)break e;case`auxclick`:case`dblclick`:case`mousedown`:case`mousemove`:case`mouseup`:case`mouseout`:case`mouseover`:case`contextmenu`:l=ha;break;case`drag`:case`dragend`:case`dragenter`:case`dragexit`:case`dragleave`:case`dragover`:case`dragstart`:case`drop`:l=ga;break;case`touchcancel`:case`touchend`:case`touchmove`:case`touchstart`:l=no;break;case nc:case rc:case ic:l=va;break;case cc:l=ro;break;case`scroll`:case`scrollend`:l=ua;break;case`wheel`:l=io;break;case`copy`:case`cut`:case`paste`:l=ya;break;case`gotpointercapture`:case`lostpointercapture`:case`pointercancel`:case`pointerdown`:case`pointermove`:case`pointerout`:case`pointerover`:case`pointerup`:l=eo;break;case`submit`:l=to;break;case`toggle`:case`beforetoggle`:l=ao}var d=!!(t&4),f=!d&&(e===`scroll`||e===`scrollend`),p=d?c===null?null:c+`Capture`:c;d=[];for(var m=r,h;m!==null;){var g=m;if(h=g.stateNode,(g=g.tag)!==5&&g!==26&&g!==27||h===null||p===null||(g=V(m,p))!=null&&d.push(m6(m,g,h)),f)break;m=m.return}0<d.length&&(c=new l(c,u,null,n,i),s.push({event:c,listeners:d}))}}if(!(t&7)){e:{if(l=e===`mouseover`||e===`pointerover`,c=e===`mouseout`||e===`pointerout`,l&&n!==gi&&(u=n.relatedTarget||n.fromElement)&&(rr(u)||u[Cn]))break e;(c||l)&&(u=i.window===i?i:(l=i.ownerDocument)?l.defaultView||l.parentWindow:window,c?(l=n.relatedTarget||n.toElement,c=r,(l=l?rr(l):null)!==null&&(f=a(l),d=l.tag,l!==f||d!==5&&d!==27&&d!==6)&&(l=null)):(c=null,l=r),c!==l&&(d=ha,g=`onMouseLeave`,p=`onMouseEnter`,m=`mouse`,(e===`pointerout`||e===`pointerover`)&&(d=eo,g=`onPointerLeave`,p=`onPointerEnter`,m=`pointer`),f=c==null?u:ar(c),h=l==null?u:ar(l),u=new d(g,m+`leave`,c,n,i),u.target=f,u.relatedTarget=h,g=null,rr(i)===r&&(d=new d(p,m+`enter`,l,n,i),d.target=h,d.relatedTarget=f,g=d),f=g,d=c&&l?C(c,l,g6):null,c!==null&&_6(s,u,c,d,!1),l!==null&&f!==null&&_6(s,f,l,d,!0)))}e:{if(c=r?ar(r):window,(l=c.nodeName&&c.nodeName.toLowerCase())===`select`||l===`input`&&c.type===`file`)var _=Eo;else if(bo(c)){if(es)_=ls;else{_=ss;var v=os}}else!(l=c.nodeName)||l.toLowerCase()!==`input`||c.type!==`checkbox`&&c.type!==`radio`?r&&di(r.elementType)&&(_=Eo):_=cs;if(_&&=_(e,r)){xo(s,_,n,i);break e}v&&v(e,c,r)}switch(v=r?ar(r):window,e){case`focusin`:(bo(v)||v.contentEditable===`true`)&&(ys=v,bs=r,xs=null);break;case`focusout`:xs=bs=ys=null;break;case`mousedown`:Ss=!0;break;case`contextmenu`:case`mouseup`:case`dragend`:Ss=!1,Cs(s,n,i);break;case`selectionchange`:if(vs)break;case`keydown`:case`keyup`:Cs(s,n,i)}var y;if(so)e:{switch(e){case`compositionstart`:var b=`onCompositionStart`;break e;case`compositionend`:b=`onCompositionEnd`;break e;case`compositionupdate`:b=`onCompositionUpdate`;break e}b=void 0}else go?mo(e,n)&&(b=`onCompositionEnd`):e===`keydown`&&n.keyCode===229&&(b=`onCompositionStart`);b&&(uo&&n.locale!==`ko`&&(go||b!==`onCompositionStart`?b===`onCompositionEnd`&&go&&(y=na()):(Ei=i,ea=`value`in Ei?Ei.value:Ei.textContent,go=!0)),v=h6(r,b),0<v.length&&(b=new ba(b,e,null,n,i),s.push({event:b,listeners:v}),(y||(y=ho(n))!==null)&&(b.data=y))),(y=lo?_o(e,n):vo(e,n))&&(b=h6(r,`onBeforeInput`),0<b.length&&(v=new ba(`onBeforeInput`,`beforeinput`,null,n,i),s.push({event:v,listeners:b}),v.data=y)),r6(s,e,r,n,i)}c6(s,t)})}function m6(e,t,n){return{instance:e,listener:t,currentTarget:n}}function h6(e,t){for(var n=t+`Capture`,r=[];e!==null;){var i=e,a=i.stateNode;if((i=i.tag)!==5&&i!==26&&i!==27||a===null||((i=V(e,n))!=null&&r.unshift(m6(e,i,a)),(i=V(e,t))!=null&&r.push(m6(e,i,a))),e.tag===3)return r;e=e.return}return[]}function g6(e){if(e===null)return null;do e=e.return;while(e&&e.tag!==5&&e.tag!==27);return e||null}function _6(e,t,n,r,i){for(var a=t._reactName,o=[];n!==null&&n!==r;){var s=n,c=s.alternate,l=s.stateNode;if(s=s.tag,c!==null&&c===r)break;s!==5&&s!==26&&s!==27||l===null||(c=l,i?(l=V(n,a))!=null&&o.unshift(m6(n,l,c)):i||(l=V(n,a))!=null&&o.push(m6(n,l,c))),n=n.return}o.length!==0&&e.push({event:t,listeners:o})}var v6=/\r\n?/g,y6=/\u0000|\uFFFD/g;function b6(e){return(typeof e==`string`?e:``+e).replace(v6,`
`).replace(y6,``)}function x6(e,t){return t=b6(t),b6(e)===t}function $(e,t,n,r,a,o){switch(n){case`children`:if(typeof r==`string`)t===`body`||t===`textarea`&&r===``||si(e,r);else if(typeof r==`number`||typeof r==`bigint`)t!==`body`&&si(e,``+r);else return;break;case`className`:yr(e,`class`,r);break;case`tabIndex`:yr(e,`tabindex`,r);break;case`dir`:case`role`:case`viewBox`:case`width`:case`height`:yr(e,n,r);break;case`style`:ui(e,r,o);return;case`data`:if(t!==`object`){yr(e,`data`,r);break}case`src`:case`href`:if(r===``&&(t!==`a`||n!==`href`)||r==null||typeof r==`function`||typeof r==`symbol`||typeof r==`boolean`){e.removeAttribute(n);break}r=mi(r),e.setAttribute(n,r);break;case`action`:case`formAction`:if(typeof r==`function`){e.setAttribute(n,`javascript:throw new Error('A React form was unexpectedly submitted. If you called form.submit() manually, consider using form.requestSubmit() instead. If you\\'re trying to use event.stopPropagation() in a submit event handler, consider also calling event.preventDefault().')`);break}if(typeof o==`function`&&(n===`formAction`?(t!==`input`&&$(e,t,`name`,a.name,a,null),$(e,t,`formEncType`,a.formEncType,a,null),$(e,t,`formMethod`,a.formMethod,a,null),$(e,t,`formTarget`,a.formTarget,a,null)):($(e,t,`encType`,a.encType,a,null),$(e,t,`method`,a.method,a,null),$(e,t,`target`,a.target,a,null))),r==null||typeof r==`symbol`||typeof r==`boolean`){e.removeAttribute(n);break}r=mi(r),e.setAttribute(n,r);break;case`onClick`:r!=null&&(e.onclick=hi);return;case`onScroll`:r!=null&&Q(`scroll`,e);return;case`onScrollEnd`:r!=null&&Q(`scrollend`,e);return;case`dangerouslySetInnerHTML`:if(r!=null){if(typeof r!=`object`||!(`__html`in r))throw Error(i(61));if((n=r.__html)!=null){if(a.children!=null)throw Error(i(60));o?.__html!==n&&(e.innerHTML=n)}}break;case`multiple`:e.multiple=r&&typeof r!=`function`&&typeof r!=`symbol`;break;case`muted`:e.muted=r&&typeof r!=`function`&&typeof r!=`symbol`;break;case`suppressContentEditableWarning`:case`suppressHydrationWarning`:case`defaultValue`:case`defaultChecked`:case`innerHTML`:case`ref`:case`autoFocus`:break;case`xlinkHref`:if(r==null||typeof r==`function`||typeof r==`boolean`||typeof r==`symbol`){e.removeAttribute(`xlink:href`);break}n=mi(r),e.setAttributeNS(`http://www.w3.org/1999/xlink`,`xlink:href`,n);break;case`contentEditable`:case`spellCheck`:case`draggable`:case`value`:case`autoReverse`:case`externalResourcesRequired`:case`focusable`:case`preserveAlpha`:r!=null&&typeof r!=`function`&&typeof r!=`symbol`?e.setAttribute(n,r):e.removeAttribute(n);break;case`inert`:case`allowFullScreen`:case`async`:case`autoPlay`:case`controls`:case`credentialless`:case`default`:case`defer`:case`disabled`:case`disablePictureInPicture`:case`disableRemotePlayback`:case`formNoValidate`:case`hidden`:case`loop`:case`noModule`:case`noValidate`:case`open`:case`playsInline`:case`readOnly`:case`required`:case`reversed`:case`scoped`:case`seamless`:case`itemScope`:r&&typeof r!=`function`&&typeof r!=`symbol`?e.setAttribute(n,``):e.removeAttribute(n);break;case`capture`:case`download`:!0===r?e.setAttribute(n,``):!1!==r&&r!=null&&typeof r!=`function`&&typeof r!=`symbol`?e.setAttribute(n,r):e.removeAttribute(n);break;case`cols`:case`rows`:case`size`:case`span`:r!=null&&typeof r!=`function`&&typeof r!=`symbol`&&!isNaN(r)&&1<=r?e.setAttribute(n,r):e.removeAttribute(n);break;case`rowSpan`:case`start`:r==null||typeof r==`function`||typeof r==`symbol`||isNaN(r)?e.removeAttribute(n):e.setAttribute(n,r);break;case`popover`:Q(`beforetoggle`,e),Q(`toggle`,e),vr(e,`popover`,r);break;case`xlinkActuate`:br(e,`http://www.w3.org/1999/xlink`,`xlink:actuate`,r);break;case`xlinkArcrole`:br(e,`http://www.w3.org/1999/xlink`,`xlink:arcrole`,r);break;case`xlinkRole`:br(e,`http://www.w3.org/1999/xlink`,`xlink:role`,r);break;case`xlinkShow`:br(e,`http://www.w3.org/1999/xlink`,`xlink:show`,r);break;case`xlinkTitle`:br(e,`http://www.w3.org/1999/xlink`,`xlink:title`,r);break;case`xlinkType`:br(e,`http://www.w3.org/1999/xlink`,`xlink:type`,r);break;case`xmlBase`:br(e,`http://www.w3.org/XML/1998/namespace`,`xml:base`,r);break;case`xmlLang`:br(e,`http://www.w3.org/XML/1998/namespace`,`xml:lang`,r);break;case`xmlSpace`:br(e,`http://www.w3.org/XML/1998/namespace`,`xml:space`,r);break;case`is`:vr(e,`is`,r);break;case`innerText`:case`textContent`:return;default:if(!(2<n.length)||n[0]!==`o`&&n[0]!==`O`||n[1]!==`n`&&n[1]!==`N`)n=fi.get(n)||n,vr(e,n,r);else return}B=!0}function S6(e,t,n,r,a,o){switch(n){case`style`:ui(e,r,o);return;case`dangerouslySetInnerHTML`:if(r!=null){if(typeof r!=`object`||!(`__html`in r))throw Error(i(61));if((n=r.__html)!=null){if(a.children!=null)throw Error(i(60));o?.__html!==n&&(e.innerHTML=n)}}break;case`children`:if(typeof r==`string`)si(e,r);else if(typeof r==`number`||typeof r==`bigint`)si(e,``+r);else return;break;case`onScroll`:r!=null&&Q(`scroll`,e);return;case`onScrollEnd`:r!=null&&Q(`scrollend`,e);return;case`onClick`:r!=null&&(e.onclick=hi);return;case`suppressContentEditableWarning`:case`suppressHydrationWarning`:case`innerHTML`:case`ref`:case`innerText`:case`textContent`:return;default:if(!ur.hasOwnProperty(n))e:{if(n[0]===`o`&&n[1]===`n`&&(a=n.endsWith(`Capture`),o=n.slice(2,a?n.length-7:void 0),t=e[Sn]||null,typeof(t=t==null?null:t[n])==`function`&&e.removeEventListener(o,t,a),typeof r==`function`)){typeof t!=`function`&&t!==null&&(n in e?e[n]=null:e.hasAttribute(n)&&e.removeAttribute(n)),e.addEventListener(o,r,a);break e}B=!0,n in e?e[n]=r:!0===r?e.setAttribute(n,``):vr(e,n,r)}return}B=!0}function C6(e,t,n){switch(t){case`div`:case`span`:case`svg`:case`path`:case`a`:case`g`:case`p`:case`li`:break;case`img`:Q(`error`,e),Q(`load`,e);var r=!1,a=!1,o;for(o in n)if(n.hasOwnProperty(o)){var s=n[o];if(s!=null)switch(o){case`src`:r=!0;break;case`srcSet`:a=!0;break;case`children`:case`dangerouslySetInnerHTML`:throw Error(i(137,t));default:$(e,t,o,s,n,null)}}a&&$(e,t,`srcSet`,n.srcSet,n,null),r&&$(e,t,`src`,n.src,n,null);return;case`input`:Q(`invalid`,e);var c=o=s=a=null,l=null,u=null;for(r in n)if(n.hasOwnProperty(r)){var d=n[r];if(d!=null)switch(r){case`name`:a=d;break;case`type`:s=d;break;case`checked`:l=d;break;case`defaultChecked`:u=d;break;case`value`:o=d;break;case`defaultValue`:c=d;break;case`children`:case`dangerouslySetInnerHTML`:if(d!=null)throw Error(i(137,t));break;default:$(e,t,r,d,n,null)}}ni(e,o,c,l,u,s,a,!1);return;case`select`:for(a in Q(`invalid`,e),r=s=o=null,n)if(n.hasOwnProperty(a)&&(c=n[a])!=null)switch(a){case`value`:o=c;break;case`defaultValue`:s=c;break;case`multiple`:r=c;default:$(e,t,a,c,n,null)}t=o,n=s,e.multiple=!!r,t==null?n!=null&&ii(e,!!r,n,!0):ii(e,!!r,t,!1);return;case`textarea`:for(s in Q(`invalid`,e),o=a=r=null,n)if(n.hasOwnProperty(s)&&(c=n[s])!=null)switch(s){case`value`:r=c;break;case`defaultValue`:a=c;break;case`children`:o=c;break;case`dangerouslySetInnerHTML`:if(c!=null)throw Error(i(91));break;default:$(e,t,s,c,n,null)}oi(e,r,a,o);return;case`option`:for(l in n)n.hasOwnProperty(l)&&(r=n[l])!=null&&(l===`selected`?e.selected=r&&typeof r!=`function`&&typeof r!=`symbol`:$(e,t,l,r,n,null));return;case`dialog`:Q(`beforetoggle`,e),Q(`toggle`,e),Q(`cancel`,e),Q(`close`,e);break;case`iframe`:case`object`:Q(`load`,e);break;case`video`:case`audio`:for(r=0;r<o6.length;r++)Q(o6[r],e);break;case`image`:Q(`error`,e),Q(`load`,e);break;case`details`:Q(`toggle`,e);break;case`embed`:case`source`:case`link`:Q(`error`,e),Q(`load`,e);case`area`:case`base`:case`br`:case`col`:case`hr`:case`keygen`:case`meta`:case`param`:case`track`:case`wbr`:case`menuitem`:for(u in n)if(n.hasOwnProperty(u)&&(r=n[u])!=null)switch(u){case`children`:case`dangerouslySetInnerHTML`:throw Error(i(137,t));default:$(e,t,u,r,n,null)}return;default:if(di(t)){for(d in n)n.hasOwnProperty(d)&&(r=n[d])!==void 0&&S6(e,t,d,r,n,void 0);return}}for(c in n)n.hasOwnProperty(c)&&(r=n[c])!=null&&$(e,t,c,r,n,null)}var w6={};function T6(e,t,n,r){switch(t){case`div`:case`span`:case`svg`:case`path`:case`a`:case`g`:case`p`:case`li`:break;case`input`:var a=null,o=null,s=null,c=null,l=null,u=null,d=null;for(m in n){var f=n[m];if(n.hasOwnProperty(m)&&f!=null)switch(m){case`checked`:case`value`:break;case`defaultValue`:l=f;default:r.hasOwnProperty(m)||$(e,t,m,null,r,f)}}for(var p in r){var m=r[p];if(f=n[p],r.hasOwnProperty(p)&&(m!=null||f!=null))switch(p){case`type`:m!==f&&(B=!0),o=m;break;case`name`:m!==f&&(B=!0),a=m;break;case`checked`:m!==f&&(B=!0),u=m;break;case`defaultChecked`:m!==f&&(B=!0),d=m;break;case`value`:m!==f&&(B=!0),s=m;break;case`defaultValue`:m!==f&&(B=!0),c=m;break;case`children`:case`dangerouslySetInnerHTML`:if(m!=null)throw Error(i(137,t));break;default:m!==f&&$(e,t,p,m,r,f)}}ti(e,s,c,l,u,d,o,a);return;case`select`:for(o in m=s=c=p=null,n)if(l=n[o],n.hasOwnProperty(o)&&l!=null)switch(o){case`value`:break;case`multiple`:m=l;default:r.hasOwnProperty(o)||$(e,t,o,null,r,l)}for(a in r)if(o=r[a],l=n[a],r.hasOwnProperty(a)&&(o!=null||l!=null))switch(a){case`value`:o!==l&&(B=!0),p=o;break;case`defaultValue`:o!==l&&(B=!0),c=o;break;case`multiple`:o!==l&&(B=!0),s=o;default:o!==l&&$(e,t,a,o,r,l)}t=c,n=s,r=m,p==null?!!r!=!!n&&(t==null?ii(e,!!n,n?[]:``,!1):ii(e,!!n,t,!0)):ii(e,!!n,p,!1);return;case`textarea`:for(c in m=p=null,n)if(a=n[c],n.hasOwnProperty(c)&&a!=null&&!r.hasOwnProperty(c))switch(c){case`value`:case`children`:break;default:$(e,t,c,null,r,a)}for(s in r)if(a=r[s],o=n[s],r.hasOwnProperty(s)&&(a!=null||o!=null))switch(s){case`value`:a!==o&&(B=!0),p=a;break;case`defaultValue`:a!==o&&(B=!0),m=a;break;case`children`:break;case`dangerouslySetInnerHTML`:if(a!=null)throw Error(i(91));break;default:a!==o&&$(e,t,s,a,r,o)}ai(e,p,m);return;case`option`:for(var h in n)p=n[h],n.hasOwnProperty(h)&&p!=null&&!r.hasOwnProperty(h)&&(h===`selected`?e.selected=!1:$(e,t,h,null,r,p));for(l in r)p=r[l],m=n[l],r.hasOwnProperty(l)&&p!==m&&(p!=null||m!=null)&&(l===`selected`?(p!==m&&(B=!0),e.selected=p&&typeof p!=`function`&&typeof p!=`symbol`):$(e,t,l,p,r,m));return;case`img`:case`link`:case`area`:case`base`:case`br`:case`col`:case`embed`:case`hr`:case`keygen`:case`meta`:case`param`:case`source`:case`track`:case`wbr`:case`menuitem`:for(var g in n)p=n[g],n.hasOwnProperty(g)&&p!=null&&!r.hasOwnProperty(g)&&$(e,t,g,null,r,p);for(u in r)if(p=r[u],m=n[u],r.hasOwnProperty(u)&&p!==m&&(p!=null||m!=null))switch(u){case`children`:case`dangerouslySetInnerHTML`:if(p!=null)throw Error(i(137,t));break;default:$(e,t,u,p,r,m)}return;default:if(di(t)){for(var _ in n)p=n[_],n.hasOwnProperty(_)&&p!==void 0&&!r.hasOwnProperty(_)&&S6(e,t,_,void 0,r,p);for(d in r)p=r[d],m=n[d],!r.hasOwnProperty(d)||p===m||p===void 0&&m===void 0||S6(e,t,d,p,r,m);return}}for(var v in n)p=n[v],n.hasOwnProperty(v)&&p!=null&&!r.hasOwnProperty(v)&&$(e,t,v,null,r,p);for(f in r)p=r[f],m=n[f],!r.hasOwnProperty(f)||p===m||p==null&&m==null||$(e,t,f,p,r,m)}function E6(e){switch(e){case`css`:case`script`:case`font`:case`img`:case`image`:case`input`:case`link`:return!0;default:return!1}}function eb(){if(typeof performance.getEntriesByType==`function`){for(var e=0,t=0,n=performance.getEntriesByType(`resource`),r=0;r<n.length;r++){var i=n[r],a=i.transferSize,o=i.initiatorType,s=i.duration;if(a&&s&&E6(o)){for(o=0,s=i.responseEnd,r+=1;r<n.length;r++){var c=n[r],l=c.startTime;if(l>s)break;var u=c.transferSize,d=c.initiatorType;u&&E6(d)&&(c=c.responseEnd,o+=u*(c<s?1:(s-l)/(c-l)))}if(--r,t+=8*(a+o)/(i.duration/1e3),e++,10<e)break}}if(0<e)return t/e/1e6}return navigator.connection&&typeof(e=navigator.connection.downlink)==`number`?e:5}var tb=null,nb=null;function rb(e){return e.nodeType===9?e:e.ownerDocument}function ib(e){switch(e){case`http://www.w3.org/2000/svg`:return 1;case`http://www.w3.org/1998/Math/MathML`:return 2;default:return 0}}function ab(e,t){if(e===0)switch(t){case`svg`:return 1;case`math`:return 2;default:return 0}return e===1&&t===`foreignObject`?0:e}function ob(e,t,n,r){return n=rb(n).createElement(e),n[xn]=r,n[Sn]=t,C6(n,e,t),sr(n),n}function sb(e,t){return e===`textarea`||e===`noscript`||typeof t.children==`string`||typeof t.children==`number`||typeof t.children==`bigint`||typeof t.dangerouslySetInnerHTML==`object`&&t.dangerouslySetInnerHTML!==null&&t.dangerouslySetInnerHTML.__html!=null}var cb=null,lb=typeof setTimeout==`function`?setTimeout:void 0,ub=typeof clearTimeout==`function`?clearTimeout:void 0,db=typeof Promise==`function`?Promise:void 0,fb=typeof requestAnimationFrame==`function`?requestAnimationFrame:lb,pb=typeof queueMicrotask==`function`?queueMicrotask:db===void 0?lb:function(e){return db.resolve(null).then(e).catch(mb)};function mb(e){setTimeout(function(){throw e})}function hb(e){return e===`head`}function gb(e,t){var n=t,r=0;do{var i=n.nextSibling;if(e.removeChild(n),i&&i.nodeType===8){if((n=i.data)===`/$`||n===`/&`){if(r===0){e.removeChild(i),w7(t);return}r--}else if(n===`$`||n===`$?`||n===`$~`||n===`$!`||n===`&`)r++;else if(n===`html`)lx(e.ownerDocument.documentElement);else if(n===`head`){n=e.ownerDocument.head,lx(n);for(var a=n.firstChild;a;){var o=a.nextSibling,s=a.nodeName;a[er]||s===`SCRIPT`||s===`STYLE`||s===`LINK`&&a.rel.toLowerCase()===`stylesheet`||n.removeChild(a),a=o}}else n===`body`&&lx(e.ownerDocument.body)}n=i}while(n);w7(t)}function _b(e,t){var n=e;e=0;do{var r=n.nextSibling;if(n.nodeType===1?t?(n._stashedDisplay=n.style.display,n.style.display=`none`):(n.style.display=n._stashedDisplay||``,n.getAttribute(`style`)===``&&n.removeAttribute(`style`)):n.nodeType===3&&(t?(n._stashedText=n.nodeValue,n.nodeValue=``):n.nodeValue=n._stashedText||``),r&&r.nodeType===8){if((n=r.data)===`/$`){if(e===0)break;e--}else n!==`$`&&n!==`$?`&&n!==`$~`&&n!==`$!`||e++}n=r}while(n)}function vb(e,t,n){if(t=CSS.escape(t)===t?t:`r-`+btoa(t).replace(/=/g,``),e.style.viewTransitionName=t,n!=null&&(e.style.viewTransitionClass=n),(n=getComputedStyle(e)).display===`inline`){if((t=e.getClientRects()).length===1)var r=1;else for(var i=r=0;i<t.length;i++){var a=t[i];0<a.width&&0<a.height&&r++}r===1&&(e=e.style,e.display=t.length===1?`inline-block`:`block`,e.marginTop=`-`+n.paddingTop,e.marginBottom=`-`+n.paddingBottom)}}function yb(e,t){e=e.style,t=t.style;var n=t==null?null:t.hasOwnProperty(`viewTransitionName`)?t.viewTransitionName:t.hasOwnProperty(`view-transition-name`)?t[`view-transition-name`]:null;e.viewTransitionName=n==null||typeof n==`boolean`?``:(``+n).trim(),n=t==null?null:t.hasOwnProperty(`viewTransitionClass`)?t.viewTransitionClass:t.hasOwnProperty(`view-transition-class`)?t[`view-transition-class`]:null,e.viewTransitionClass=n==null||typeof n==`boolean`?``:(``+n).trim(),e.display===`inline-block`&&(t==null?e.display=e.margin=``:(n=t.display,e.display=n==null||typeof n==`boolean`?``:n,(n=t.margin)==null?(n=t.hasOwnProperty(`marginTop`)?t.marginTop:t[`margin-top`],e.marginTop=n==null||typeof n==`boolean`?``:n,t=t.hasOwnProperty(`marginBottom`)?t.marginBottom:t[`margin-bottom`],e.marginBottom=t==null||typeof t==`boolean`?``:t):e.margin=n))}function bb(e,t,n){return n=n.ownerDocument.defaultView,{rect:e,abs:t.position===`absolute`||t.position===`fixed`,clip:t.clipPath!==`none`||t.overflow!==`visible`||t.filter!==`none`||t.mask!==`none`||t.mask!==`none`||t.borderRadius!==`0px`,view:0<=e.bottom&&0<=e.right&&e.top<=n.innerHeight&&e.left<=n.innerWidth}}function xb(e){return bb(e.getBoundingClientRect(),getComputedStyle(e),e)}function Sb(e){var t=e.getBoundingClientRect();t=new DOMRect(t.x+2e4,t.y+2e4,t.width,t.height);var n=getComputedStyle(e);return bb(t,n,e)}function Cb(e){return e.documentElement.clientHeight}function wb(e){this.addEventListener(`load`,e),this.addEventListener(`error`,e)}function Tb(e,t,n,r,i,a,o,s,c){var l=t.nodeType===9?t:t.ownerDocument;try{var u=l.startViewTransition({update:function(){var t=l.defaultView,n=t.navigation&&t.navigation.transition,o=l.fonts.status;r();var s=[];if(o===`loaded`&&(Cb(l),l.fonts.status===`loading`&&s.push(l.fonts.ready)),o=s.length,e!==null)for(var c=e.suspenseyImages,u=0,d=0;d<c.length;d++){var f=c[d];if(!f.complete){var p=f.getBoundingClientRect();if(0<p.bottom&&0<p.right&&p.top<t.innerHeight&&p.left<t.innerWidth){if((u+=o5(f))>l5){s.length=o;break}f=new Promise(wb.bind(f)),s.push(f)}}}if(0<s.length)return t=Promise.race([Promise.all(s),new Promise(function(e){return setTimeout(e,500)})]).then(i,i),(n?Promise.allSettled([n.finished,t]):t).then(a,a);if(i(),n)return n.finished.then(a,a);a()},types:n});l.__reactViewTransition=u;var d=[];return u.ready.then(function(){for(var e=l.documentElement.getAnimations({subtree:!0}),t=0;t<e.length;t++){var n=e[t],r=n.effect,i=r.pseudoElement;if(i!=null&&i.startsWith(`::view-transition`)){d.push(n),n=r.getKeyframes();for(var a=i=void 0,s=!0,c=0;c<n.length;c++){var u=n[c],f=u.width;if(i===void 0)i=f;else if(i!==f){s=!1;break}if(f=u.height,a===void 0)a=f;else if(a!==f){s=!1;break}delete u.width,delete u.height,u.transform===`none`&&delete u.transform}s&&i!==void 0&&a!==void 0&&(r.setKeyframes(n),(s=getComputedStyle(r.target,r.pseudoElement)).width!==i||s.height!==a)&&(s=n[0],s.width=i,s.height=a,s=n[n.length-1],s.width=i,s.height=a,r.setKeyframes(n))}}o()},function(e){l.__reactViewTransition===u&&(l.__reactViewTransition=null);try{if(typeof e==`object`&&e)switch(e.name){case`InvalidStateError`:(e.message===`View transition was skipped because document visibility state is hidden.`||e.message===`Skipping view transition because document visibility state has become hidden.`||e.message===`Skipping view transition because viewport size changed.`||e.message===`Transition was aborted because of invalid state`)&&(e=null)}e!==null&&c(e)}finally{r(),i(),o()}}),u.finished.finally(function(){for(var e=0;e<d.length;e++)d[e].cancel();l.__reactViewTransition===u&&(l.__reactViewTransition=null),s()}),u}catch{return r(),i(),o(),null}}function Eb(e,t){this._scope=document.documentElement,this._selector=`::view-transition-`+e+`(`+t+`)`}Eb.prototype.animate=function(e,t){return t=typeof t==`number`?{duration:t}:w({},t),t.pseudoElement=this._selector,this._scope.animate(e,t)},Eb.prototype.getAnimations=function(){for(var e=this._scope,t=this._selector,n=e.getAnimations({subtree:!0}),r=[],i=0;i<n.length;i++){var a=n[i].effect;a!==null&&a.target===e&&a.pseudoElement===t&&r.push(n[i])}return r},Eb.prototype.getComputedStyle=function(){return getComputedStyle(this._scope,this._selector)};function e8(e){return{name:e,group:new Eb(`group`,e),imagePair:new Eb(`image-pair`,e),old:new Eb(`old`,e),new:new Eb(`new`,e)}}function t8(e){this._fragmentFiber=e,this._observers=this._eventListeners=null}t8.prototype.addEventListener=function(e,t,n){var r=null,i=null;if(!(n!=null&&typeof n!=`boolean`&&(r=n.signal||null)!==null&&r.aborted)){this._eventListeners===null&&(this._eventListeners=[]);var a=this._eventListeners;if(o8(a,e,t,n)===-1){var o=this,s=t;n!=null&&typeof n!=`boolean`&&!0===n.once&&(s=function(r){o.removeEventListener(e,t,n),typeof t==`function`?t.call(this,r):t.handleEvent(r)}),r!==null&&(i=o.removeEventListener.bind(o,e,t,n),r.addEventListener(`abort`,i,{once:!0}),i=r.removeEventListener.bind(r,`abort`,i)),r=i8(n),a.push({type:e,listener:t,optionsOrUseCapture:n,attachedListener:s,cleanup:i}),f(this._fragmentFiber.child,!1,n8,e,s,r)}this._eventListeners=a}};function n8(e,t,n,r){return _(e).addEventListener(t,n,r),!1}t8.prototype.removeEventListener=function(e,t,n){var r=this._eventListeners;if(r!==null&&(t=o8(r,e,t,n))!==-1){var i=r[t];n=i.attachedListener;var a=i.cleanup;i=i8(i.optionsOrUseCapture),f(this._fragmentFiber.child,!1,r8,e,n,i),r.splice(t,1),a!==null&&a()}};function r8(e,t,n,r){return _(e).removeEventListener(t,n,r),!1}function i8(e){return e!=null&&typeof e!=`boolean`&&(!0===e.once||e.signal instanceof AbortSignal)?{capture:e.capture,passive:e.passive}:e}function a8(e){return e==null?`c=0`:typeof e==`boolean`?`c=`+(e?`1`:`0`):`c=`+(e.capture?`1`:`0`)}function o8(e,t,n,r){if(e.length===0)return-1;r=a8(r);for(var i=0;i<e.length;i++){var a=e[i];if(a.type===t&&a.listener===n&&a8(a.optionsOrUseCapture)===r)return i}return-1}t8.prototype.dispatchEvent=function(e){var t=p(this._fragmentFiber);if(t===null)return!0;t=_(t);var n=this._eventListeners;if(n!==null&&0<n.length||!e.bubbles){var r=t.nodeType===9?t.createComment(``):document.createTextNode(``);if(n)for(var i=0;i<n.length;i++){var a=n[i];r.addEventListener(a.type,a.attachedListener,i8(a.optionsOrUseCapture))}if(t.appendChild(r),e=r.dispatchEvent(e),n)for(i=0;i<n.length;i++)a=n[i],r.removeEventListener(a.type,a.attachedListener,i8(a.optionsOrUseCapture));return t.removeChild(r),e}return t.dispatchEvent(e)},t8.prototype.focus=function(e){f(this._fragmentFiber.child,!0,s8,e,void 0,void 0)};function s8(e,t){return e.tag!==6&&(e=_(e),ox(e,t))}t8.prototype.focusLast=function(e){var t=[];f(this._fragmentFiber.child,!0,c8,t,void 0,void 0);for(var n=t.length-1;0<=n&&!s8(t[n],e);n--);};function c8(e,t){return t.push(e),!1}t8.prototype.blur=function(){var e=p(this._fragmentFiber);e!==null&&(e=_(e),(e=rb(e).activeElement)!==null&&f(this._fragmentFiber.child,!1,l8,e,void 0,void 0))};function l8(e,t){return e.tag===6?!1:(e=_(e))===t||e.contains(t)?(t.blur(),!0):!1}t8.prototype.observeUsing=function(e){this._observers===null&&(this._observers=new Set),this._observers.add(e),f(this._fragmentFiber.child,!1,u8,e,void 0,void 0)};function u8(e,t){return e.tag===6||(e=_(e),t.observe(e)),!1}t8.prototype.unobserveUsing=function(e){var t=this._observers;if(t!==null&&t.has(e)){t.delete(e),f(this._fragmentFiber.child,!1,d8,e,void 0,void 0);for(var n=t=0;n<f8.length;n++){var r=f8[n];r.fragmentInstance===this&&r.observer===e?e.unobserve(r.instance):f8[t++]=r}f8.length=t}};function d8(e,t){return e.tag===6||(e=_(e),t.unobserve(e)),!1}var f8=[],p8=!1;function m8(e,t,n){f8.push({fragmentInstance:e,observer:t,instance:n}),p8||(p8=!0,function(e){fb(function(){fb(function(t){return e(t)})})}(function(){p8=!1;var e=f8;f8=[];for(var t=0;t<e.length;t++){var n=e[t];n.observer.unobserve(n.instance)}}))}t8.prototype.getClientRects=function(){var e=[];return f(this._fragmentFiber.child,!1,h8,e,void 0,void 0),e};function h8(e,t){if(e.tag===6){e=e.stateNode;var n=e.ownerDocument.createRange();n.selectNodeContents(e),t.push.apply(t,n.getClientRects())}else e=_(e),t.push.apply(t,e.getClientRects());return!1}t8.prototype.getRootNode=function(e){var t=p(this._fragmentFiber);return t===null?this:_(t).getRootNode(e)},t8.prototype.compareDocumentPosition=function(e){var t=p(this._fragmentFiber);if(t===null)return Node.DOCUMENT_POSITION_DISCONNECTED;var n=[];f(this._fragmentFiber.child,!1,c8,n,void 0,void 0);var r=_(t);if(n.length===0){if(n=r,m(this._fragmentFiber)){e:{for(t=this._fragmentFiber.return;t!==null;){if(t.tag===4){t=t.stateNode.containerInfo;break e}if(t.tag===3||t.tag===5||t.tag===27)break;t=t.return}t=null}t!=null&&(n=t)}t=this._fragmentFiber;var i=r=n.compareDocumentPosition(e);return n===e?i=Node.DOCUMENT_POSITION_CONTAINS:r&Node.DOCUMENT_POSITION_CONTAINED_BY&&((n=h(t)[1])===null?i=Node.DOCUMENT_POSITION_PRECEDING:(e=_(n).compareDocumentPosition(e),i=e===0||e&Node.DOCUMENT_POSITION_FOLLOWING?Node.DOCUMENT_POSITION_FOLLOWING:Node.DOCUMENT_POSITION_PRECEDING)),i|=Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC}t=_(n[0]),i=_(n[n.length-1]);var a=m(this._fragmentFiber)?t.parentElement:r;if(a==null)return Node.DOCUMENT_POSITION_DISCONNECTED;r=a.compareDocumentPosition(t)&Node.DOCUMENT_POSITION_CONTAINED_BY,a=a.compareDocumentPosition(i)&Node.DOCUMENT_POSITION_CONTAINED_BY;var o=t.compareDocumentPosition(e),s=i.compareDocumentPosition(e),c=o&Node.DOCUMENT_POSITION_CONTAINED_BY||s&Node.DOCUMENT_POSITION_CONTAINED_BY;return s=r&&a&&o&Node.DOCUMENT_POSITION_FOLLOWING&&s&Node.DOCUMENT_POSITION_PRECEDING,(t=r&&t===e||a&&i===e||c||s?Node.DOCUMENT_POSITION_CONTAINED_BY:!r&&t===e||!a&&i===e?Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC:o)&Node.DOCUMENT_POSITION_DISCONNECTED||t&Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC||g8(t,this._fragmentFiber,n[0],n[n.length-1],e)?t:Node.DOCUMENT_POSITION_IMPLEMENTATION_SPECIFIC};function g8(e,t,n,r,i){var a=rr(i);if(e&Node.DOCUMENT_POSITION_CONTAINED_BY){if(n=!!a)e:{for(;a!==null;){if(a.tag===7&&(a===t||a.alternate===t)){n=!0;break e}a=a.return}n=!1}return n}if(e&Node.DOCUMENT_POSITION_CONTAINS){if(a===null)return a=i.ownerDocument,i===a||i===a.documentElement||i===a.body;e:{for(a=t,t=p(t);a!==null;){if(!(a.tag!==5&&a.tag!==3&&a.tag!==27||a!==t&&a.alternate!==t)){a=!0;break e}a=a.return}a=!1}return a}return e&Node.DOCUMENT_POSITION_PRECEDING?((t=!!a)&&!(t=a===n)&&((t=C(n,a,S))===null?t=!1:(f(t,!0,b,a,n),a=v,v=null,t=a!==null)),t):e&Node.DOCUMENT_POSITION_FOLLOWING?((t=!!a)&&!(t=a===r)&&((t=C(r,a,S))===null?t=!1:(f(t,!0,x,a,r),a=v,y=v=null,t=a!==null)),t):!1}function _8(e,t){var n=e.ownerDocument.createRange();n.selectNodeContents(e),e=n.getBoundingClientRect(),window.scrollTo(window.scrollX+e.left,t?window.scrollY+e.top:window.scrollY+e.bottom-window.innerHeight)}t8.prototype.scrollIntoView=function(e){if(typeof e==`object`)throw Error(i(566));var t=[];f(this._fragmentFiber.child,!1,c8,t,void 0,void 0);var n=!1!==e;if(t.length===0){var r=h(this._fragmentFiber);if((r=n?r[1]||r[0]||p(this._fragmentFiber):r[0]||r[1])===null)return;if(r.tag===6){e=_(r),_8(e,n);return}if((r=_(r)).nodeType!==9){if(r.nodeType===11){(n=`host`in r?r.host:null)!==null&&n.scrollIntoView(e);return}r.scrollIntoView(e)}}for(r=n?t.length-1:0;r!==(n?-1:t.length);){var a=t[r];a.tag===6?(a=_(a),_8(a,n)):_(a).scrollIntoView(e),r+=n?-1:1}};function v8(e,t){return e=_(e),y8(e,t),!1}function y8(e,t){e.reactFragments??=new Set,e.reactFragments.add(t)}function b8(e,t){var n=t._eventListeners;if(n!==null)for(var r=0;r<n.length;r++){var i=n[r];e.addEventListener(i.type,i.attachedListener,i8(i.optionsOrUseCapture))}e.nodeType!==3&&((n=t._observers)!==null&&n.forEach(function(n){for(var r=0,i=0;i<f8.length;i++){var a=f8[i];(a.fragmentInstance!==t||a.observer!==n||a.instance!==e)&&(f8[r++]=a)}f8.length=r,n.observe(e)}),y8(e,t))}function x8(e,t){var n=t._eventListeners;if(n!==null)for(var r=0;r<n.length;r++){var i=n[r];e.removeEventListener(i.type,i.attachedListener,i8(i.optionsOrUseCapture))}e.nodeType!==3&&((n=t._observers)!==null&&n.forEach(function(n){typeof n.rootMargin==`string`?m8(t,n,e):n.unobserve(e)}),e.reactFragments!=null&&e.reactFragments.delete(t))}function S8(e){var t=e.firstChild;for(t&&t.nodeType===10&&(t=t.nextSibling);t;){var n=t;switch(t=t.nextSibling,n.nodeName){case`HTML`:case`HEAD`:case`BODY`:S8(n),nr(n);continue;case`SCRIPT`:case`STYLE`:continue;case`LINK`:if(n.rel.toLowerCase()===`stylesheet`)continue}e.removeChild(n)}}function C8(e,t,n,r){for(;e.nodeType===1;){var i=n;if(e.nodeName.toLowerCase()!==t.toLowerCase()){if(!r&&(e.nodeName!==`INPUT`||e.type!==`hidden`))break}else if(!r){if(t===`input`&&e.type===`hidden`){var a=i.name==null?null:``+i.name;if(i.type===`hidden`&&e.getAttribute(`name`)===a)return e}else return e}else if(!e[er])switch(t){case`meta`:if(!e.hasAttribute(`itemprop`))break;return e;case`link`:if((a=e.getAttribute(`rel`))===`stylesheet`&&e.hasAttribute(`data-precedence`)||a!==i.rel||e.getAttribute(`href`)!==(i.href==null||i.href===``?null:i.href)||e.getAttribute(`crossorigin`)!==(i.crossOrigin==null?null:i.crossOrigin)||e.getAttribute(`title`)!==(i.title==null?null:i.title))break;return e;case`style`:if(e.hasAttribute(`data-precedence`))break;return e;case`script`:if(((a=e.getAttribute(`src`))!==(i.src==null?null:i.src)||e.getAttribute(`type`)!==(i.type==null?null:i.type)||e.getAttribute(`crossorigin`)!==(i.crossOrigin==null?null:i.crossOrigin))&&a&&e.hasAttribute(`async`)&&!e.hasAttribute(`itemprop`))break;return e;default:return e}if((e=nx(e.nextSibling))===null)break}return null}function w8(e,t,n){if(t===``)return null;for(;e.nodeType!==3;)if((e.nodeType!==1||e.nodeName!==`INPUT`||e.type!==`hidden`)&&!n||(e=nx(e.nextSibling))===null)return null;return e}function T8(e,t){for(;e.nodeType!==8;)if((e.nodeType!==1||e.nodeName!==`INPUT`||e.type!==`hidden`)&&!t||(e=nx(e.nextSibling))===null)return null;return e}function E8(e){return e.data===`$?`||e.data===`$~`}function ex(e){return e.data===`$!`||e.data===`$?`&&e.ownerDocument.readyState!==`loading`}function tx(e,t){var n=e.ownerDocument;if(e.data===`$~`)e._reactRetry=t;else if(e.data!==`$?`||n.readyState!==`loading`)t();else{var r=function(){t(),n.removeEventListener(`DOMContentLoaded`,r)};n.addEventListener(`DOMContentLoaded`,r),e._reactRetry=r}}function nx(e){for(;e!=null;e=e.nextSibling){var t=e.nodeType;if(t===1||t===3)break;if(t===8){if((t=e.data)===`$`||t===`$!`||t===`$?`||t===`$~`||t===`&`||t===`F!`||t===`F`)break;if(t===`/$`||t===`/&`)return null}}return e}var rx=null;function ix(e){e=e.nextSibling;for(var t=0;e;){if(e.nodeType===8){var n=e.data;if(n===`/$`||n===`/&`){if(t===0)return nx(e.nextSibling);t--}else n!==`$`&&n!==`$!`&&n!==`$?`&&n!==`$~`&&n!==`&`||t++}e=e.nextSibling}return null}function ax(e){e=e.previousSibling;for(var t=0;e;){if(e.nodeType===8){var n=e.data;if(n===`$`||n===`$!`||n===`$?`||n===`$~`||n===`&`){if(t===0)return e;t--}else n!==`/$`&&n!==`/&`||t++}e=e.previousSibling}return null}function ox(e,t){function n(){r=!0}if(e.ownerDocument.activeElement===e)return!0;var r=!1;try{e.ownerDocument.addEventListener(`focus`,n,!0),(e.focus||HTMLElement.prototype.focus).call(e,t)}finally{e.ownerDocument.removeEventListener(`focus`,n,!0)}return r}function sx(e,t,n){switch(t=rb(n),e){case`html`:if(!(e=t.documentElement))throw Error(i(452));return e;case`head`:if(!(e=t.head))throw Error(i(453));return e;case`body`:if(!(e=t.body))throw Error(i(454));return e;default:throw Error(i(451))}}function cx(e,t,n){for(var r in n){var i=n[r];n.hasOwnProperty(r)&&i!=null&&$(e,t,r,null,w6,i)}n.dangerouslySetInnerHTML!=null&&(e.textContent=``),e.onclick===hi&&(e.onclick=null),nr(e)}function lx(e){for(var t=e.attributes;t.length;)e.removeAttributeNode(t[0]);nr(e)}var ux=new Map,dx=new Set;function fx(e){if(typeof e.getRootNode==`function`){var t=e.getRootNode();if(t.nodeType===9||t.nodeType===11)return t}return e.nodeType===9?e:e.ownerDocument}var px=L.d;L.d={f:function(){var e=px.f(),t=l4();return e||t},r:function(e){var t=ir(e);t!==null&&t.tag===5&&t.type===`form`?Th(t):px.r(e)},D:function(e){px.D(e),hx(`dns-prefetch`,e,null)},C:function(e,t){px.C(e,t),hx(`preconnect`,e,t)},L:function(e,t,n){px.L(e,t,n);var r=mx;if(r&&e&&t){var i=`link[rel="preload"][as="`+ei(t)+`"]`;t===`image`&&n&&n.imageSrcSet?(i+=`[imagesrcset="`+ei(n.imageSrcSet)+`"]`,typeof n.imageSizes==`string`&&(i+=`[imagesizes="`+ei(n.imageSizes)+`"]`)):i+=`[href="`+ei(e)+`"]`;var a=i;switch(t){case`style`:a=_x(e);break;case`script`:a=xx(e)}if(!(ux.has(a)||(e=w({rel:`preload`,href:t===`image`&&n&&n.imageSrcSet?void 0:e,as:t},n),ux.set(a,e),r.querySelector(i)!==null||t===`style`&&r.querySelector(vx(a))||t===`script`&&r.querySelector(Sx(a))))){var o=r.createElement(`link`);C6(o,`link`,e),t===`style`&&(o[tr]=!0,o.onload=o.onerror=function(){cr(o)}),sr(o),r.head.appendChild(o)}}},m:function(e,t){px.m(e,t);var n=mx;if(n&&e){var r=t&&typeof t.as==`string`?t.as:`script`,i=`link[rel="modulepreload"][as="`+ei(r)+`"][href="`+ei(e)+`"]`,a=i;switch(r){case`audioworklet`:case`paintworklet`:case`serviceworker`:case`sharedworker`:case`worker`:case`script`:a=xx(e)}if(!ux.has(a)&&(e=w({rel:`modulepreload`,href:e},t),ux.set(a,e),n.querySelector(i)===null)){switch(r){case`audioworklet`:case`paintworklet`:case`serviceworker`:case`sharedworker`:case`worker`:case`script`:if(n.querySelector(Sx(a)))return}r=n.createElement(`link`),C6(r,`link`,e),sr(r),n.head.appendChild(r)}}},X:function(e,t){px.X(e,t);var n=mx;if(n&&e){var r=or(n).hoistableScripts,i=xx(e),a=r.get(i);a||((a=n.querySelector(Sx(i)))||(e=w({src:e,async:!0},t),(t=ux.get(i))&&Ex(e,t),a=n.createElement(`script`),sr(a),C6(a,`link`,e),n.head.appendChild(a)),a={type:`script`,instance:a,count:1,state:null},r.set(i,a))}},S:function(e,t,n){px.S(e,t,n);var r=mx;if(r&&e){var i=or(r).hoistableStyles,a=_x(e);t||=`default`;var o=i.get(a);if(!o){var s={loading:0,preload:null};if(o=r.querySelector(vx(a)))s.loading=5;else{e=w({rel:`stylesheet`,href:e,"data-precedence":t},n),(n=ux.get(a))&&Tx(e,n);var c=o=r.createElement(`link`);sr(c),C6(c,`link`,e),c._p=new Promise(function(e,t){c.onload=e,c.onerror=t}),c.addEventListener(`load`,function(){s.loading|=1}),c.addEventListener(`error`,function(){s.loading|=2}),s.loading|=4,wx(o,t,r)}o={type:`stylesheet`,instance:o,count:1,state:s},i.set(a,o)}}},M:function(e,t){px.M(e,t);var n=mx;if(n&&e){var r=or(n).hoistableScripts,i=xx(e),a=r.get(i);a||((a=n.querySelector(Sx(i)))||(e=w({src:e,async:!0,type:`module`},t),(t=ux.get(i))&&Ex(e,t),a=n.createElement(`script`),sr(a),C6(a,`link`,e),n.head.appendChild(a)),a={type:`script`,instance:a,count:1,state:null},r.set(i,a))}}};var mx=typeof document>`u`?null:document;function hx(e,t,n){var r=mx;if(r&&typeof t==`string`&&t){var i=ei(t);i=`link[rel="`+e+`"][href="`+i+`"]`,typeof n==`string`&&(i+=`[crossorigin="`+n+`"]`),dx.has(i)||(dx.add(i),e={rel:e,crossOrigin:n,href:t},r.querySelector(i)===null&&(t=r.createElement(`link`),C6(t,`link`,e),sr(t),r.head.appendChild(t)))}}function gx(e,t,n,r){var a=(a=be.current)?fx(a):null;if(!a)throw Error(i(446));switch(e){case`meta`:case`title`:return null;case`style`:return typeof n.precedence==`string`&&typeof n.href==`string`?(n=_x(n.href),t=or(a).hoistableStyles,(r=t.get(n))||(r={type:`style`,instance:null,count:0,state:null},t.set(n,r)),r):{type:`void`,instance:null,count:0,state:null};case`link`:if(n.rel===`stylesheet`&&typeof n.href==`string`&&typeof n.precedence==`string`){e=_x(n.href);var o=or(a).hoistableStyles,s=o.get(e);if(s||(a=a.ownerDocument||a,s={type:`stylesheet`,instance:null,count:0,state:{loading:0,preload:null}},o.set(e,s),(o=a.querySelector(vx(e)))?o._p||(s.instance=o,s.state.loading=5):((o=ux.get(e))||(o={rel:`preload`,as:`style`,href:n.href,crossOrigin:n.crossOrigin,integrity:n.integrity,media:n.media,hrefLang:n.hrefLang,referrerPolicy:n.referrerPolicy},ux.set(e,o)),bx(a,e,o,s.state))),t&&r===null)throw Error(i(528,``));return s}if(t&&r!==null)throw Error(i(529,``));return null;case`script`:return t=n.async,typeof(n=n.src)==`string`&&t&&typeof t!=`function`&&typeof t!=`symbol`?(n=xx(n),t=or(a).hoistableScripts,(r=t.get(n))||(r={type:`script`,instance:null,count:0,state:null},t.set(n,r)),r):{type:`void`,instance:null,count:0,state:null};default:throw Error(i(444,e))}}function _x(e){return`href="`+ei(e)+`"`}function vx(e){return`link[rel="stylesheet"][`+e+`]`}function yx(e){return w({},e,{"data-precedence":e.precedence,precedence:null})}function bx(e,t,n,r){if(t=e.querySelector(`link[rel="preload"][as="style"][`+t+`]`)){if(!0!==t[tr]){r.loading=1;return}}else t=e.createElement(`link`),t[tr]=!0,t.onload=t.onerror=cr.bind(null,t),C6(t,`link`,n),sr(t),e.head.appendChild(t);r.preload=t,t.addEventListener(`load`,function(){return r.loading|=1}),t.addEventListener(`error`,function(){return r.loading|=2})}function xx(e){return`[src="`+ei(e)+`"]`}function Sx(e){return`script[async]`+e}function Cx(e,t,n){if(t.count++,t.instance===null)switch(t.type){case`style`:var r=e.querySelector(`style[data-href~="`+ei(n.href)+`"]`);if(r)return t.instance=r,sr(r),r;var a=w({},n,{"data-href":n.href,"data-precedence":n.precedence,href:null,precedence:null});return r=(e.ownerDocument||e).createElement(`style`),sr(r),C6(r,`style`,a),wx(r,n.precedence,e),t.instance=r;case`stylesheet`:a=_x(n.href);var o=e.querySelector(vx(a));if(o)return t.state.loading|=4,t.instance=o,sr(o),o;r=yx(n),(a=ux.get(a))&&Tx(r,a),o=(e.ownerDocument||e).createElement(`link`),sr(o);var s=o;return s._p=new Promise(function(e,t){s.onload=e,s.onerror=t}),C6(o,`link`,r),t.state.loading|=4,wx(o,n.precedence,e),t.instance=o;case`script`:return o=xx(n.src),(a=e.querySelector(Sx(o)))?(t.instance=a,sr(a),a):(r=n,(a=ux.get(o))&&(r=w({},n),Ex(r,a)),e=e.ownerDocument||e,a=e.createElement(`script`),sr(a),C6(a,`link`,r),e.head.appendChild(a),t.instance=a);case`void`:return null;default:throw Error(i(443,t.type))}else t.type===`stylesheet`&&!(t.state.loading&4)&&(r=t.instance,t.state.loading|=4,wx(r,n.precedence,e));return t.instance}function wx(e,t,n){for(var r=n.querySelectorAll(`link[rel="stylesheet"][data-precedence],style[data-precedence]`),i=r.length?r[r.length-1]:null,a=i,o=0;o<r.length;o++){var s=r[o];if(s.dataset.precedence===t)a=s;else if(a!==i)break}a?a.parentNode.insertBefore(e,a.nextSibling):(t=n.nodeType===9?n.head:n).insertBefore(e,t.firstChild)}function Tx(e,t){e.crossOrigin??=t.crossOrigin,e.referrerPolicy??=t.referrerPolicy,e.title??=t.title}function Ex(e,t){e.crossOrigin??=t.crossOrigin,e.referrerPolicy??=t.referrerPolicy,e.integrity??=t.integrity}var e5=null;function t5(e,t,n){if(e5===null){var r=new Map,i=e5=new Map;i.set(n,r)}else i=e5,(r=i.get(n))||(r=new Map,i.set(n,r));if(r.has(e))return r;for(r.set(e,null),n=n.getElementsByTagName(e),i=0;i<n.length;i++){var a=n[i];if(!(a[er]||a[xn]||e===`link`&&a.getAttribute(`rel`)===`stylesheet`)&&a.namespaceURI!==`http://www.w3.org/2000/svg`){var o=a.getAttribute(t)||``;o=e+o;var s=r.get(o);s?s.push(a):r.set(o,[a])}}return r}function n5(e,t,n){(e=e.ownerDocument||e).head.insertBefore(n,t===`title`?e.querySelector(`head > title`):null)}function r5(e,t,n){if(n===1||t.itemProp!=null)return!1;switch(e){case`meta`:case`title`:return!0;case`style`:if(typeof t.precedence!=`string`||typeof t.href!=`string`||t.href===``)break;return!0;case`link`:if(typeof t.rel!=`string`||typeof t.href!=`string`||t.href===``||t.onLoad||t.onError)break;return t.rel!==`stylesheet`||(e=t.disabled,typeof t.precedence==`string`&&e==null);case`script`:if(t.async&&typeof t.async!=`function`&&typeof t.async!=`symbol`&&!t.onLoad&&!t.onError&&t.src&&typeof t.src==`string`)return!0}return!1}function i5(e,t){return e===`img`&&t.src!=null&&t.src!==``&&t.onLoad==null&&t.loading!==`lazy`}function a5(e){return!(e.type===`stylesheet`&&!(e.state.loading&3))}function o5(e){return(e.width||100)*(e.height||100)*(typeof devicePixelRatio==`number`?devicePixelRatio:1)*.25}function s5(e,t){typeof t.decode==`function`&&(e.imgCount++,t.complete||(e.imgBytes+=o5(t),e.suspenseyImages.push(t)),e=p5.bind(e),t.decode().then(e,e))}function c5(e,t,n,r){if(n.type===`stylesheet`&&(typeof r.media!=`string`||!1!==matchMedia(r.media).matches)&&!(n.state.loading&4)){if(n.instance===null){var i=_x(r.href),a=t.querySelector(vx(i));if(a){typeof(t=a._p)==`object`&&t&&typeof t.then==`function`&&(e.count++,e=f5.bind(e),t.then(e,e)),n.state.loading|=4,n.instance=a,sr(a);return}a=t.ownerDocument||t,r=yx(r),(i=ux.get(i))&&Tx(r,i),a=a.createElement(`link`),sr(a);var o=a;o._p=new Promise(function(e,t){o.onload=e,o.onerror=t}),C6(a,`link`,r),n.instance=a}e.stylesheets===null&&(e.stylesheets=new Map),e.stylesheets.set(n,t),(t=n.state.preload)&&!(n.state.loading&3)&&(e.count++,n=f5.bind(e),t.addEventListener(`load`,n),t.addEventListener(`error`,n))}}var l5=0;function u5(e,t){return e.stylesheets&&e.count===0&&h5(e,e.stylesheets),0<e.count||0<e.imgCount?function(n){var r=setTimeout(function(){if(e.stylesheets&&h5(e,e.stylesheets),e.unsuspend){var t=e.unsuspend;e.unsuspend=null,t()}},6e4+t);0<e.imgBytes&&l5===0&&(l5=62500*eb());var i=setTimeout(function(){if(e.waitingForImages=!1,e.count===0&&(e.stylesheets&&h5(e,e.stylesheets),e.unsuspend)){var t=e.unsuspend;e.unsuspend=null,t()}},(e.imgBytes>l5?50:800)+t);return e.unsuspend=n,function(){e.unsuspend=null,clearTimeout(r),clearTimeout(i)}}:null}function d5(e){if(e.count===0&&(e.imgCount===0||!e.waitingForImages)){if(e.stylesheets)h5(e,e.stylesheets);else if(e.unsuspend){var t=e.unsuspend;e.unsuspend=null,t()}}}function f5(){this.count--,d5(this)}function p5(){this.imgCount--,d5(this)}var m5=null;function h5(e,t){e.stylesheets=null,e.unsuspend!==null&&(e.count++,m5=new Map,t.forEach(g5,e),m5=null,f5.call(e))}function g5(e,t){if(!(t.state.loading&4)){var n=m5.get(e);if(n)var r=n.get(null);else{n=new Map,m5.set(e,n);for(var i=e.querySelectorAll(`link[data-precedence],style[data-precedence]`),a=0;a<i.length;a++){var o=i[a];(o.nodeName===`LINK`||o.getAttribute(`media`)!==`not all`)&&(n.set(o.dataset.precedence,o),r=o)}r&&n.set(null,r)}i=t.instance,o=i.getAttribute(`data-precedence`),(a=n.get(o)||r)===r&&n.set(null,i),n.set(o,i),this.count++,r=f5.bind(this),i.addEventListener(`load`,r),i.addEventListener(`error`,r),a?a.parentNode.insertBefore(i,a.nextSibling):(e=e.nodeType===9?e.head:e).insertBefore(i,e.firstChild),t.state.loading|=4}}var _5={$$typeof:M,Provider:null,Consumer:null,_currentValue:fe,_currentValue2:fe,_threadCount:0};function v5(e,t,n,r,i,a,o,s,c){this.tag=1,this.containerInfo=e,this.pingCache=this.current=this.pendingChildren=null,this.timeoutHandle=-1,this.callbackNode=this.next=this.pendingContext=this.context=this.cancelPendingCommit=null,this.callbackPriority=0,this.expirationTimes=R(-1),this.entangledLanes=this.shellSuspendCounter=this.errorRecoveryDisabledLanes=this.expiredLanes=this.warmLanes=this.pingedLanes=this.suspendedLanes=this.pendingLanes=0,this.entanglements=R(0),this.hiddenUpdates=R(null),this.identifierPrefix=r,this.onUncaughtError=i,this.onCaughtError=a,this.onRecoverableError=o,this.pooledCache=null,this.pooledCacheLanes=0,this.formState=c,this.transitionTypes=null,this.incompleteTransitions=new Map}function y5(e,t,n,r,i,a,o,s,c,l,u,d){return e=new v5(e,t,n,o,c,l,u,d,s),t=1,!0===a&&(t|=24),a=tl(3,null,null,t),e.current=a,a.stateNode=e,t=td(),t.refCount++,e.pooledCache=t,t.refCount++,a.memoizedState={element:r,isDehydrated:n,cache:t},uf(a),e}function b5(e,t,n,r,i,a){i=function(e){return e?e=Ec:Ec}(i),r.context===null?r.context=i:r.pendingContext=i,r=ff(t),r.payload={element:n},(a=a===void 0?null:a)!==null&&(r.callback=a),(n=pf(e,r,t))!==null&&(i4(n,e,t),mf(n,e,t))}function x5(e,t){if((e=e.memoizedState)!==null&&e.dehydrated!==null){var n=e.retryLane;e.retryLane=n!==0&&n<t?n:t}}function S5(e,t){x5(e,t),(e=e.alternate)&&x5(e,t)}function C5(e){if(e.tag===13||e.tag===31){var t=Cc(e,67108864);t!==null&&i4(t,e,67108864),S5(e,67108864)}}function w5(e){if(e.tag===13||e.tag===31){var t=t4();t=gn(t);var n=Cc(e,t);n!==null&&i4(n,e,t),S5(e,t)}}var T5=!0;function E5(e,t,n,r){var i=I.T;I.T=null;var a=L.p;try{L.p=2,t7(e,t,n,r)}finally{L.p=a,I.T=i}}function e7(e,t,n,r){var i=I.T;I.T=null;var a=L.p;try{L.p=8,t7(e,t,n,r)}finally{L.p=a,I.T=i}}function t7(e,t,n,r){if(T5){var i=n7(r);if(i===null)p6(e,t,r,r7,n),m7(e,r);else if(g7(i,e,t,n,r))r.stopPropagation();else if(m7(e,r),t&4&&-1<p7.indexOf(e)){for(;i!==null;){var a=ir(i);if(a!==null)switch(a.tag){case 3:if((a=a.stateNode).current.memoizedState.isDehydrated){var o=an(a.pendingLanes);if(o!==0){var s=a;for(s.pendingLanes|=2,s.entangledLanes|=2;o;){var c=1<<31-Ct(o);s.entanglements[1]|=c,o&=~c}x3(a),!(q&6)&&(p2=dt()+500,S3(0,!1))}}break;case 31:case 13:(s=Cc(a,2))!==null&&i4(s,a,2),l4(),S5(a,2)}if((a=n7(r))===null&&p6(e,t,r,r7,n),a===i)break;i=a}i!==null&&r.stopPropagation()}else p6(e,t,r,null,n)}}function n7(e){return e=_i(e),i7(e)}var r7=null;function i7(e){if(r7=null,(e=rr(e))!==null){var t=a(e);if(t===null)e=null;else{var n=t.tag;if(n===13){if((e=o(t))!==null)return e;e=null}else if(n===31){if((e=s(t))!==null)return e;e=null}else if(n===3){if(t.stateNode.current.memoizedState.isDehydrated)return t.tag===3?t.stateNode.containerInfo:null;e=null}else t!==e&&(e=null)}}return r7=e,null}function a7(e){switch(e){case`beforetoggle`:case`cancel`:case`click`:case`close`:case`contextmenu`:case`copy`:case`cut`:case`auxclick`:case`dblclick`:case`dragend`:case`dragstart`:case`drop`:case`focusin`:case`focusout`:case`input`:case`invalid`:case`keydown`:case`keypress`:case`keyup`:case`mousedown`:case`mouseup`:case`paste`:case`pause`:case`play`:case`pointercancel`:case`pointerdown`:case`pointerup`:case`ratechange`:case`reset`:case`seeked`:case`submit`:case`toggle`:case`touchcancel`:case`touchend`:case`touchstart`:case`volumechange`:case`change`:case`selectionchange`:case`textInput`:case`compositionstart`:case`compositionend`:case`compositionupdate`:case`beforeblur`:case`afterblur`:case`beforeinput`:case`blur`:case`fullscreenchange`:case`fullscreenerror`:case`focus`:case`hashchange`:case`popstate`:case`select`:case`selectstart`:return 2;case`drag`:case`dragenter`:case`dragexit`:case`dragleave`:case`dragover`:case`mousemove`:case`mouseout`:case`mouseover`:case`pointermove`:case`pointerout`:case`pointerover`:case`resize`:case`scroll`:case`touchmove`:case`wheel`:case`mouseenter`:case`mouseleave`:case`pointerenter`:case`pointerleave`:return 8;case`message`:switch(ft()){case pt:return 2;case mt:return 8;case ht:case gt:return 32;case _t:return 268435456;default:return 32}default:return 32}}var o7=!1,s7=null,c7=null,l7=null,u7=new Map,d7=new Map,f7=[],p7=`mousedown mouseup touchcancel touchend touchstart auxclick dblclick pointercancel pointerdown pointerup dragend dragstart drop compositionend compositionstart keydown keypress keyup input textInput copy cut paste click change contextmenu reset`.split(` `);function m7(e,t){switch(e){case`focusin`:case`focusout`:s7=null;break;case`dragenter`:case`dragleave`:c7=null;break;case`mouseover`:case`mouseout`:l7=null;break;case`pointerover`:case`pointerout`:u7.delete(t.pointerId);break;case`gotpointercapture`:case`lostpointercapture`:d7.delete(t.pointerId)}}function h7(e,t,n,r,i,a){return e===null||e.nativeEvent!==a?(e={blockedOn:t,domEventName:n,eventSystemFlags:r,nativeEvent:a,targetContainers:[i]},t!==null&&(t=ir(t))!==null&&C5(t),e):(e.eventSystemFlags|=r,t=e.targetContainers,i!==null&&t.indexOf(i)===-1&&t.push(i),e)}function g7(e,t,n,r,i){switch(t){case`focusin`:return s7=h7(s7,e,t,n,r,i),!0;case`dragenter`:return c7=h7(c7,e,t,n,r,i),!0;case`mouseover`:return l7=h7(l7,e,t,n,r,i),!0;case`pointerover`:var a=i.pointerId;return u7.set(a,h7(u7.get(a)||null,e,t,n,r,i)),!0;case`gotpointercapture`:return a=i.pointerId,d7.set(a,h7(d7.get(a)||null,e,t,n,r,i)),!0}return!1}function _7(e){var t=rr(e.target);if(t!==null){var n=a(t);if(n!==null){if((t=n.tag)===13){if((t=o(n))!==null){e.blockedOn=t,yn(e.priority,function(){w5(n)});return}}else if(t===31){if((t=s(n))!==null){e.blockedOn=t,yn(e.priority,function(){w5(n)});return}}else if(t===3&&n.stateNode.current.memoizedState.isDehydrated){e.blockedOn=n.tag===3?n.stateNode.containerInfo:null;return}}}e.blockedOn=null}function v7(e){if(e.blockedOn!==null)return!1;for(var t=e.targetContainers;0<t.length;){var n=n7(e.nativeEvent);if(n===null){n=e.nativeEvent;var r=new n.constructor(n.type,n);gi=r,n.target.dispatchEvent(r),gi=null}else return(t=ir(n))!==null&&C5(t),e.blockedOn=n,!1;t.shift()}return!0}function y7(e,t,n){v7(e)&&n.delete(t)}function b7(){o7=!1,s7!==null&&v7(s7)&&(s7=null),c7!==null&&v7(c7)&&(c7=null),l7!==null&&v7(l7)&&(l7=null),u7.forEach(y7),d7.forEach(y7)}function x7(e,n){e.blockedOn===n&&(e.blockedOn=null,o7||(o7=!0,t.unstable_scheduleCallback(t.unstable_NormalPriority,b7)))}var S7=null;function C7(e){S7!==e&&(S7=e,t.unstable_scheduleCallback(t.unstable_NormalPriority,function(){S7===e&&(S7=null);for(var t=0;t<e.length;t+=3){var n=e[t],r=e[t+1],i=e[t+2];if(typeof r!=`function`){if(i7(r||n)===null)continue;break}var a=ir(n);a!==null&&(e.splice(t,3),t-=3,Ch(a,{pending:!0,data:i,method:n.method,action:r},r,i))}}))}function w7(e){function t(t){return x7(t,e)}s7!==null&&x7(s7,e),c7!==null&&x7(c7,e),l7!==null&&x7(l7,e),u7.forEach(t),d7.forEach(t);for(var n=0;n<f7.length;n++){var r=f7[n];r.blockedOn===e&&(r.blockedOn=null)}for(;0<f7.length&&(n=f7[0]).blockedOn===null;)_7(n),n.blockedOn===null&&f7.shift();if((n=(e.ownerDocument||e).$$reactFormReplay)!=null)for(r=0;r<n.length;r+=3){var i=n[r],a=n[r+1],o=i[Sn]||null;if(typeof a==`function`)o||C7(n);else if(o){var s=null;if(a&&a.hasAttribute(`formAction`)){if(i=a,o=a[Sn]||null)s=o.formAction;else if(i7(i)!==null)continue}else s=o.action;typeof s==`function`?n[r+1]=s:(n.splice(r,3),r-=3),C7(n)}}}function T7(){function e(e){e.canIntercept&&e.info===`react-transition`&&e.intercept({handler:function(){return new Promise(function(e){return i=e})},focusReset:`manual`,scroll:`manual`})}function t(){i!==null&&(i(),i=null),r||setTimeout(n,20)}function n(){if(!r&&!navigation.transition){var e=navigation.currentEntry;e&&e.url!=null&&navigation.navigate(e.url,{state:e.getState(),info:`react-transition`,history:`replace`})}}if(typeof navigation==`object`){var r=!1,i=null;return navigation.addEventListener(`navigate`,e),navigation.addEventListener(`navigatesuccess`,t),navigation.addEventListener(`navigateerror`,t),setTimeout(n,100),function(){r=!0,navigation.removeEventListener(`navigate`,e),navigation.removeEventListener(`navigatesuccess`,t),navigation.removeEventListener(`navigateerror`,t),i!==null&&(i(),i=null)}}}function E7(e){this._internalRoot=e}e9.prototype.render=E7.prototype.render=function(e){var t=this._internalRoot;if(t===null)throw Error(i(409));b5(t.current,t4(),e,t,null,null)},e9.prototype.unmount=E7.prototype.unmount=function(){var e=this._internalRoot;if(e!==null){this._internalRoot=null;var t=e.containerInfo;b5(e.current,2,null,e,null,null),l4(),t[Cn]=null}};function e9(e){this._internalRoot=e}e9.prototype.unstable_scheduleHydration=function(e){if(e){var t=vn();e={blockedOn:null,target:e,priority:t};for(var n=0;n<f7.length&&t!==0&&t<f7[n].priority;n++);f7.splice(n,0,e),n===0&&_7(e)}};var t9=n.version;if(t9!==`19.3.1`)throw Error(i(527,t9,`19.3.1`));L.findDOMNode=function(e){var t=e._reactInternals;if(t===void 0)throw typeof e.render==`function`?Error(i(188)):(e=Object.keys(e).join(`,`),Error(i(268,e)));return e=l(t),e=e===null?null:d(e),e=e===null?null:e.stateNode};var n9={bundleType:0,version:`19.3.1`,rendererPackageName:`react-dom`,currentDispatcherRef:I,reconcilerVersion:`19.3.1`};if(typeof __REACT_DEVTOOLS_GLOBAL_HOOK__<`u`){var r9=__REACT_DEVTOOLS_GLOBAL_HOOK__;if(!r9.isDisabled&&r9.supportsFiber)try{bt=r9.inject(n9),xt=r9}catch{}}e.createRoot=function(e,t){if(!e||e.nodeType!==1&&e.nodeType!==9&&e.nodeType!==11)throw Error(i(299));var n=!1,r=``,a=yg,o=bg,s=xg;return t!=null&&(!0===t.unstable_strictMode&&(n=!0),t.identifierPrefix!==void 0&&(r=t.identifierPrefix),t.onUncaughtError!==void 0&&(a=t.onUncaughtError),t.onCaughtError!==void 0&&(o=t.onCaughtError),t.onRecoverableError!==void 0&&(s=t.onRecoverableError)),t=y5(e,1,!1,null,null,n,r,null,a,o,s,T7),e[Cn]=t.current,d6(e),new E7(t)}})),nn=o(((e,t)=>{function n(){if(typeof __REACT_DEVTOOLS_GLOBAL_HOOK__<`u`&&typeof __REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE==`function`)try{__REACT_DEVTOOLS_GLOBAL_HOOK__.checkDCE(n)}catch(e){console.error(e)}}n(),t.exports=tn()}))(),rn=`system-ui, sans-serif`,an={search:[`Search tables, columns, pages, jobs …`,`テーブル・カラム・ページ・ジョブを検索…`,`搜索表、字段、页面、作业……`],searchHint:[`Filters: type:dashboard, owner:team, tag:pii, region:eu`,`絞り込み: type:dashboard、owner:team、tag:pii、region:eu`,`筛选：type:dashboard、owner:team、tag:pii、region:eu`],noResults:[`No results for “{0}”.`,`「{0}」は見つかりません。`,`没有名为“{0}”的内容。`],copyOf:[`Static site generated {0}`,`{0} 時点の静的コピー`,`{0} 的静态副本`],needsServer:[`Impact analysis, computation steps, runs and reports need a server: headwater scan DIRECTORY`,`影響範囲、計算の手順、実行履歴、レポートにはサーバーが必要です: headwater scan DIRECTORY`,`影响分析、计算步骤、运行记录和报告需要服务器：headwater scan DIRECTORY`],missingFile:[`The file {0} is missing. Reload the page, or copy the whole directory.`,`ファイル {0} がありません。ページを再読み込みするか、フォルダー全体をコピーしてください。`,`缺少文件 {0}。请刷新页面，或复制整个文件夹。`],timesIn:[`Times are in {0}.`,`時刻は {0} です。`,`时间均为 {0}。`],setIn:[`The deadline is set in {0}.`,`期限は {0} で設定されています。`,`截止时间按 {0} 设定。`],declaredLine:[`Dash-dotted: declared manually`,`一点鎖線: 人が宣言したフロー`,`点划线：人工声明的数据流`],keys:[`Keyboard shortcuts`,`キー操作`,`快捷键`],keySearch:[`Search`,`検索`,`搜索`],keyResults:[`Show all search results`,`すべての検索結果`,`全部搜索结果`],keyMove:[`Go to a link, a card or a column, and open it`,`リンク・カード・カラムへ移動して開く`,`移到链接、卡片或字段并打开`],keyTree:[`Move in the tree, or from card to card`,`ツリー内やカード間を移動`,`在树中或卡片之间移动`],keyClear:[`Close, or clear the selection`,`閉じる、または選択を解除`,`关闭或取消选择`],dependents:[`{0} data {store|stores} downstream:`,`下流のデータ {0} 件:`,`下游数据 {0} 项：`],manyDependents:[`At least {0} data {store|stores} downstream:`,`下流のデータ {0} 件以上:`,`下游数据至少 {0} 项：`],nearNames:[`No matches. Did you mean:`,`一致するものはありません。もしかして`,`没有匹配项。您要找的是不是`],indexing:[`The search index is still being built, so results may be incomplete.`,`単語の索引を作成中です。結果が欠けている可能性があります。`,`正在建立词语索引，结果可能不完整。`],recent:[`Recently viewed`,`最近表示した項目`,`最近查看`],moreResults:[`Show all results (Shift+Enter)`,`ほかにもあります。すべて表示（Shift+Enter）`,`还有更多。显示全部（Shift+Enter）`],platformMap:[`Platform overview`,`プラットフォーム`,`平台`],platformHint:[`Hover over a group to see its edges, or click to expand it.`,`グループを指すとフローを表示し、クリックすると開きます。`,`指向分组可查看其数据流，点击可展开。`],by:[`Group by`,`グループ`,`分组`],REGION:[`region`,`リージョン`,`区域`],PLATFORM:[`system`,`システム`,`系统`],NAMESPACE:[`server`,`サーバー`,`服务器`],DATABASE:[`database`,`データベース`,`数据库`],SCHEMA:[`schema`,`スキーマ`,`模式`],regions:[`Regions`,`リージョン`,`区域`],recentChanges:[`Recent changes`,`最近の変更`,`最近变更`],noChanges:[`Nothing has changed yet.`,`変更はまだありません。`,`尚无变更。`],meaningfulChanges:[`Cosmetic changes and repeated reports are left out.`,`表面的な変更と重複した報告は省略しています。`,`已省略格式变更和重复上报。`],unsiftedChanges:[`Some of these may be cosmetic changes or repeated reports.`,`表面的な変更や重複した報告が含まれる可能性があります。`,`其中可能有格式变更或重复上报。`],everyChange:[`The latest change of each job and table, even if cosmetic.`,`各ジョブ・テーブルの最新の変更です（表面的なものを含む）。`,`每个作业和表的最新变更（含格式变更）。`],cosmeticChange:[`cosmetic, or only reported again`,`表面的な変更、または再報告のみ`,`仅格式变更或重复上报`],showEveryChange:[`Show all`,`すべて表示`,`显示全部`],showChange:[`Show the change`,`変更内容を表示`,`查看变更`],today:[`Today`,`今日`,`今天`],ADDED:[`new`,`新規`,`新增`],MODIFIED:[`changed`,`変更`,`变更`],DELETED:[`deleted`,`削除`,`删除`],up:[`Upstream`,`上流`,`上游`],down:[`Downstream`,`下流`,`下游`],oneMore:[`Show one more hop`,`もう1ホップ`,`再展开一级`],oneLess:[`Show one less hop`,`1ホップ戻す`,`收起一级`],all:[`All`,`すべて`,`全部`],more:[`{0} more`,`あと{0}件`,`另有 {0} 个`],moreGroups:[`{0} more {group|groups}`,`ほか{0}グループ`,`另有 {0} 个分组`],columns:[`Columns`,`カラム`,`字段`],moreColumns:[`{0} more {column|columns}`,`ほか{0}カラム`,`另有 {0} 个字段`],producers:[`Written by`,`書き込むジョブ`,`写入作业`],consumers:[`Read by`,`読み取るジョブ`,`读取作业`],reads:[`Reads`,`読み取り`,`读取`],writes:[`Writes`,`書き込み`,`写入`],owner:[`Owner`,`所有者`,`负责人`],noOwner:[`No owner`,`所有者なし`,`无负责人`],ownerOfJob:[`(owns the job that writes it)`,`（書き込むジョブの所有者）`,`（写入作业的负责人）`],tags:[`Tags`,`タグ`,`标签`],changed:[`Last change seen`,`最後に確認した変更`,`最近发现变更`],lastRun:[`Last run`,`最終実行`,`最近运行`],aliases:[`Also known as`,`別名`,`别名`],partitions:[`Latest partitions`,`最新のパーティション`,`最新分区`],namespace:[`Namespace`,`ネームスペース`,`命名空间`],kind:[`Kind`,`種類`,`类型`],name:[`Name`,`名前`,`名称`],distance:[`Hops`,`ホップ数`,`级数`],sql:[`SQL`,`SQL`,`SQL`],sqlChanged:[`What changed in the SQL`,`SQLの変更点`,`SQL 的变更`],operators:[`Operators`,`演算子`,`算子`],sqlOfColumn:[`SQL for this column`,`このカラムを作るSQL`,`生成该字段的 SQL`],assumes:[`This shortened SQL assumes: {0}`,`この短縮 SQL の前提: {0}`,`此精简 SQL 的前提：{0}`],expression:[`Computed by`,`計算式`,`计算方式`],showLineage:[`Show its lineage`,`この項目のリネージ`,`查看其血缘`],close:[`Close`,`閉じる`,`关闭`],back:[`Back`,`戻る`,`返回`],showPath:[`Show only the path to {0}`,`これと{0}の間の経路だけ`,`仅显示它与 {0} 之间的路径`],wholePicture:[`Show the full graph`,`全体の図を表示`,`显示完整视图`],onlyPath:[`Only the path is shown.`,`経路のみ表示中。`,`仅显示一条路径。`],noPath:[`No known lineage connects these two nodes.`,`両者の間にデータの流れはありません。`,`两者之间没有数据流。`],savePng:[`Save as PNG`,`PNGで保存`,`保存为 PNG`],pin:[`Pin`,`ピン留め`,`固定`],unpin:[`Unpin`,`ピン留めを外す`,`取消固定`],pinned:[`Pinned`,`ピン留め中`,`已固定`],pinHint:[`Keep this node in the lineage graph as you explore`,`別の項目に移っても図に残します`,`切换到其他节点时仍保留在图中`],hide:[`Hide`,`非表示`,`隐藏`],hiddenCards:[`{0} hidden. Show`,`{0}件を非表示中。表示する`,`已隐藏 {0} 个。显示`],openGroups:[`{0} {group|groups} expanded. Collapse`,`{0}グループを展開中。閉じる`,`已展开 {0} 个分组。收起`],direct:[`Values only`,`値の流れのみ`,`仅取值依赖`],directHint:[`Follow only values, and ignore filters, joins and sorting`,`フィルター・結合・並べ替えを除き、値の流れだけを表示`,`只看取值来源，不含过滤、关联和排序`],impact:[`Impact`,`影響範囲`,`影响范围`],whatIf:[`What if`,`変更の種類`,`变更类型`],changeData:[`its data changes`,`データが変わる`,`数据变化`],changeDrop:[`it is dropped`,`削除する`,`删除`],changeRename:[`it is renamed`,`名前を変える`,`重命名`],changeRetype:[`its type changes`,`型を変える`,`修改类型`],rows:[`Only in rows with`,`対象の行`,`仅限以下行`],newType:[`New type`,`新しい型`,`新类型`],invalidScope:[`Write conditions as column=value,value or column=from..to, separated by semicolons.`,`条件は column=value,value または column=from..to の形で、; で区切って入力してください。`,`条件请写成 column=value,value 或 column=from..to，并用 ; 分隔。`],nothingAffected:[`No known table, job or test is affected.`,`既知のテーブル・ジョブ・テストへの影響はありません。`,`没有已知的表、作业或测试受到影响。`],because:[`Reason`,`理由`,`原因`],inDoubt:[`In doubt: {0}`,`不確実: {0}`,`存疑：{0}`],excluded:[`Edges that do not read these rows`,`対象の行を読まない流れ`,`不读取这些行的数据流`],backfill:[`Plan a backfill`,`再実行が必要なジョブ`,`需要重跑的作业`],firstDay:[`First changed day`,`変更の開始日`,`变更起始日`],lastDay:[`Last changed day`,`変更の終了日`,`变更结束日`],nothingToRun:[`No jobs need to be rerun.`,`再実行が必要なジョブはありません。`,`没有需要重跑的作业。`],wave:[`Wave`,`順序`,`批次`],runDates:[`Dates`,`実行日`,`运行日期`],once:[`once`,`1 回`,`一次`],allDays:[`all days`,`すべての日`,`所有日期`],dayByDay:[`{0}, day by day`,`{0}（1 日ずつ順に）`,`{0}（逐日）`],unknownWindow:[`Unknown window: {0}`,`参照期間が不明: {0}`,`时间窗口未知：{0}`],sources:[`Where it comes from`,`由来`,`数据来源`],picture:[`Lineage`,`リネージ`,`血缘`],download:[`Download CSV`,`CSVをダウンロード`,`下载 CSV`],copied:[`Copied`,`コピーしました`,`已复制`],copyByHand:[`Copy this text:`,`このテキストをコピーしてください:`,`请复制以下文本：`],copyLink:[`Copy link`,`リンクをコピー`,`复制链接`],copyCommand:[`Copy as command`,`コマンドとしてコピー`,`复制为命令`],copyQuery:[`Copy as GraphQL`,`GraphQLとしてコピー`,`复制为 GraphQL`],saveImage:[`Save as SVG`,`SVGで保存`,`保存为 SVG`],share:[`Share`,`共有`,`分享`],now:[`Now`,`現在`,`现在`],asOf:[`As of`,`時点`,`时间点`],compare:[`Compare with now`,`現在と比較`,`与现在比较`],added:[`New since then`,`その後に追加`,`此后新增`],gone:[`Removed since then`,`その後に削除`,`此后消失`],differs:[`Changed since then`,`その後に変更`,`此后变更`],uncertainDifference:[`Lineage that is missing from either answer may wrongly appear as new or removed.`,`一方の時点で欠けている項目は、追加または削除として表示されます。`,`任一时间点缺失的内容会显示为新增或消失。`],failed:[`Some data could not be loaded: {0} — Try again`,`一部を読み込めませんでした: {0} — 再試行`,`部分内容加载失败：{0} — 重试`],stale:[`This may be out of date: {0} — Try again`,`最新ではない可能性があります: {0} — 再試行`,`内容可能已过期：{0} — 重试`],outage:[`Region {0} is not responding.`,`リージョン {0} が応答していません。`,`区域 {0} 无响应。`],outageEffect:[`Lists, counts and alarms may lack its tables and jobs.`,`一覧・件数・警告に、そのテーブルやジョブが含まれていない可能性があります。`,`列表、计数和告警中可能缺少它的表和作业。`],partial:[`Partial: region {0} is missing`,`一部のみ: リージョン {0} が欠けています`,`不完整：缺少区域 {0}`],unknownInOutage:[`Unknown while region {0} is not responding. The other regions have none.`,`リージョン {0} が応答しないため不明です。他のリージョンにはありません。`,`区域 {0} 无响应，暂时未知。其他区域中没有。`],silentLane:[`{0} (down)`,`{0}（停止）`,`{0}（中断）`],atLeast:[`At least: {0}`,`少なくとも: {0}`,`至少：{0}`],deadlinesUnchecked:[`Not every deadline could be checked.`,`確認できなかった期限があります。`,`未能检查全部截止时间。`],otherAlarms:[`{0} other {deadline needs|deadlines need} attention.`,`ほかに注意が必要な期限が {0} 件あります。`,`另有 {0} 个截止时间需要关注。`],truncated:[`The result was truncated ({0}).`,`表示しきれない項目があります（{0}）。`,`内容过多，未能全部显示（{0}）。`],summedUp:[`There are too many nodes to draw, so the rest are grouped. Use search to find them.`,`多すぎるため、残りはまとめて表示しています。検索ではすべて見つかります。`,`数量过多，其余已合并显示。可通过搜索找到全部。`],pathGoesOn:[`The lineage continues. Show all`,`経路には続きがあります。すべて表示`,`路径尚未显示完。显示全部`],hopsOf:[`{0} of {1}`,`{0} / {1}`,`{0} / {1}`],copies:[`{0} {copy|copies} collapsed`,`コピー{0}件を省略`,`已折叠 {0} 个副本`],unfold:[`Show these unchanged copies:`,`これらの単純コピーを表示:`,`显示这些原样副本：`],foldedCopies:[`Double lines skip {0} unchanged {copy|copies}. Show`,`二重線は単純コピー{0}件を経由します。表示する`,`双线经过 {0} 个原样副本。显示`],omittedLines:[`{0} {edge|edges} between neighbors hidden. Show`,`隣接する項目どうしの流れ{0}件を省略。表示する`,`已省略相邻节点之间的 {0} 条数据流。显示`],foldAgain:[`Collapse the copies`,`コピーを再び省略する`,`重新折叠副本`],outside:[`Scroll to the cards outside the window`,`画面外のカードへスクロール`,`滚动到窗口外的卡片`],web:[`Web`,`ウェブ`,`Web`],services:[`Services`,`サービス`,`服务`],files:[`Files`,`ファイル`,`文件`],paneWidth:[`Details panel width`,`詳細の幅`,`详情栏宽度`],treeWidth:[`Tree width`,`ツリーの幅`,`目录树宽度`],howComputed:[`How is it computed?`,`どう計算されている？`,`它是如何计算的？`],stepsHint:[`{0} {step|steps}, from this column back to its origins.`,`カラムからソースまでさかのぼる{0}ステップです。`,`从该字段追溯到源头，共 {0} 步。`],stepNumber:[`step {0}`,`ステップ{0}`,`第 {0} 步`],isSource:[`has no known upstream lineage.`,`ソースです。ここへの流れは確認されていません。`,`源头：没有已知的数据流入。`],noInputShown:[`No input was found, but the answer is incomplete.`,`入力は見つかりませんが、結果は不完全です。`,`未找到输入，但结果不完整。`],copiedFrom:[`is copied from`,`のコピー元:`,`复制自`],madeFrom:[`from`,`入力:`,`来自`],coarseFrom:[`Only table-level lineage is known, from`,`テーブル単位でのみ判明。入力:`,`仅知表级依赖，来自`],noExpression:[`is computed by an unknown expression ({0}) from`,`は式が不明です（{0}）。入力:`,`的计算式未知（{0}），来自`],noColumnInput:[`is written by a job, but has no known upstream columns. It may hold a row count, a constant or external data, or the job could not be analyzed.`,`のテーブルはジョブが書き込みますが、他のカラムの値の流入は確認されていません。行数・定数・外部からのデータであるか、ジョブを解析できなかった可能性があります。`,`所在的表由作业写入，但没有已知的其他字段的值流入。它可能是行数、常量或外部数据，也可能是作业未能解析。`],readsNoColumn:[`is computed without the values of any known column.`,`は既知のカラムの値を使わずに計算されます。`,`的计算不使用任何已知字段的值。`],inSubquery:[`is computed in a subquery or UNION branch (see the SQL) from`,`はサブクエリまたはUNIONの一部で計算されます（SQLを参照）。入力:`,`在子查询或 UNION 的分支中计算（见 SQL），来自`],partlyInSubquery:[`Some of its values are computed in a subquery or UNION branch (see the SQL).`,`一部の値はサブクエリまたはUNIONの一部で計算されます（SQLを参照）。`,`另有部分值在子查询或 UNION 的分支中计算（见 SQL）。`],partlyNoExpression:[`Some of its values are computed by an unknown expression.`,`一部の値は式が不明です。`,`另有部分值的计算式未知。`],innerFormulas:[`Within the SQL:`,`SQL内の式:`,`SQL 中的表达式：`],keepsRows:[`The table keeps its existing rows.`,`テーブルの既存の行は引き継がれます。`,`表中已有的行会被保留。`],severalQueries:[`The SQL has several queries. Each block below is from one of them:`,`SQLには複数のクエリがあります。以下の各ブロックはそのうちの1つのものです:`,`SQL 包含多个查询，以下每一组来自其中一个查询：`],allInputs:[`All inputs, including join keys and filter columns`,`すべての入力（結合キーとフィルターを含む）`,`全部输入（含关联键和过滤字段）`],chooseColumn:[`How is a column computed?`,`カラムの計算方法を見る:`,`查看字段的计算方式：`],wayOf:[`Path of {0}`,`{0} の通り道`,`{0} 经过的算子`],wayOfTables:[`Path of the tables that {0} comes from`,`{0} の元になるテーブルの通り道`,`{0} 的来源表经过的算子`],drawnAbove:[`(its inputs are drawn above)`,`（入力は上に表示）`,`（其输入见上方）`],unimportant:[`{0} hidden by Headwater catalog filters`,`カタログのフィルターで{0}件を非表示`,`目录的过滤规则隐藏了 {0} 个`],unimportantShown:[`Apply Headwater catalog filters`,`カタログのフィルターを適用する`,`应用目录的过滤规则`],hiddenBy:[`Hidden in the lineage of other nodes: {0} ({1})`,`ほかのリネージでは非表示: {0}（{1}）`,`在其他血缘中隐藏：{0}（{1}）`],sourceList:[`Sources`,`ソース`,`数据源`],sourcesFailing:[`{0} {source is|sources are} failing`,`{0} 件のソースでエラー`,`{0} 个数据源出错`],sourceItems:[`{0} {job or table|jobs and tables}`,`ジョブとテーブル {0} 件`,`{0} 个作业和表`],sourceSent:[`sent by a client`,`クライアントから送信`,`由客户端发送`],lastSuccess:[`Last success: {0}`,`最終成功: {0}`,`上次成功：{0}`],neverRead:[`Not fully read yet.`,`まだ完全には読み込まれていません。`,`尚未完整读取。`],sourceFailed:[`Failed on {0}: {1}`,`{0} に失敗: {1}`,`{0} 失败：{1}`],problems:[`{0} {problem|problems}`,`問題 {0} 件`,`{0} 个问题`],moreProblems:[`and {0} more`,`ほか {0} 件`,`另有 {0} 个`],task:[`Job`,`ジョブ`,`作业`],file:[`File`,`ファイル`,`文件`],schedule:[`Schedule`,`スケジュール`,`调度`],deadline:[`Deadline`,`期限`,`截止时间`],priority:[`Priority`,`優先度`,`优先级`],version:[`Version`,`バージョン`,`版本`],doubt:[`Not certain: {0}`,`不確実: {0}`,`不确定：{0}`],doubtCauses:[`Not certain: {0} causes`,`不確実です（原因は {0} 件）`,`不确定，共 {0} 个原因`],causeCount:[`{1} ({0} {doubt|doubts})`,`{1}（疑義 {0} 件）`,`{1}（{0} 个疑点）`],acceptedDoubts:[`{0} accepted {doubt|doubts}`,`承認済みの疑義 {0} 件`,`{0} 个已接受的疑点`],allDoubts:[`Review all doubts`,`すべての疑義を確認`,`查看全部疑点`],doubts:[`Doubts`,`疑義`,`疑点`],incomplete:[`Its lineage may be incomplete`,`リネージが不完全な可能性があります`,`血缘可能不完整`],addedWith:[`with at least {0} more`,`ほか {0} 件以上`,`另有至少 {0} 个`],reportedBy:[`Reported by`,`報告元`,`上报来源`],"authority STATE":[`Catalog`,`カタログ`,`元数据目录`],"authority DEFINITION":[`Definition`,`定義`,`定义`],"authority RUN":[`Runs`,`実行`,`运行`],"authority OBSERVATION":[`Log`,`ログ`,`日志`],"authority DECLARATION":[`Declaration`,`宣言`,`声明`],"fact KIND":[`kind`,`種類`,`类型`],"fact COLUMNS":[`columns`,`カラム`,`字段`],"fact DESCRIPTION":[`description`,`説明`,`描述`],"fact OWNERS":[`owners`,`オーナー`,`负责人`],"fact TAGS":[`tags`,`タグ`,`标签`],"fact SQL":[`SQL`,`SQL`,`SQL`],"fact LINEAGE":[`lineage`,`リネージ`,`血缘`],"fact RUNS":[`runs`,`実行`,`运行`],reportedSince:[`since {0}`,`{0} から`,`自 {0}`],reportedUntil:[`no longer current since {0}`,`{0} 以降は履歴`,`自 {0} 起为历史`],splitOff:[`Split off`,`分離する`,`拆分`],otherWriters:[`Other jobs that write its tables`,`同じテーブルへの書き込み`,`也写入这些表`],sameJob:[`Same job`,`同じジョブ`,`同一作业`],anotherJob:[`Different job`,`別のジョブ`,`不同作业`],sameJobAs:[`{0} is {1}`,`{0} は {1} と同じ`,`{0} 即 {1}`],notSameJob:[`{0} is not {1}`,`{0} は {1} と別`,`{0} 不是 {1}`],ownJob:[`{0} is a separate job`,`{0} は独立したジョブ`,`{0} 是独立作业`],declarations:[`Manual declarations`,`手動の宣言`,`人工声明`],correct:[`Correct an edge, owner, description or tag`,`フロー・オーナー・説明・タグを修正`,`修正数据流、负责人、描述或标签`],correctProcess:[`Correct an owner, description or tag`,`オーナー・説明・タグを修正`,`修正负责人、描述或标签`],correctColumn:[`Correct an edge, description or tag`,`フロー・説明・タグを修正`,`修正数据流、描述或标签`],correction:[`Change`,`変更内容`,`更改`],"DECLARE FLOW":[`Add an incoming edge`,`ここへのフローを追加`,`添加流入的数据流`],"REMOVE FLOW":[`Remove an incoming edge`,`ここへのフローを削除`,`移除流入的数据流`],"DECLARE OWNER":[`Declare an owner`,`オーナーを宣言`,`声明负责人`],"REMOVE OWNER":[`Remove an owner`,`オーナーを削除`,`移除负责人`],"DECLARE DESCRIPTION":[`Set the description`,`説明を書く`,`编写描述`],"REMOVE DESCRIPTION":[`Remove the description`,`説明を削除`,`移除描述`],ownerHint:[`Declared owners replace the reported ones.`,`宣言したオーナーは、報告されたオーナーを置き換えます。`,`声明的负责人将取代上报的负责人。`],description:[`Description`,`説明`,`描述`],findSource:[`Find the upstream table`,`元のテーブルを検索`,`搜索来源表`],flowSource:[`From`,`フロー元`,`来源`],column:[`Column`,`カラム`,`字段`],choose:[`Choose …`,`選択…`,`请选择……`],why:[`Reason (optional)`,`理由（任意）`,`原因（可选）`],save:[`Save`,`保存`,`保存`],cancel:[`Cancel`,`キャンセル`,`取消`],withdraw:[`Withdraw`,`取り消す`,`撤回`],declaredFlow:[`Edge from {0}`,`{0} からのフロー`,`来自 {0} 的数据流`],declaredOwner:[`Owner {0}`,`オーナー {0}`,`负责人 {0}`],removedFact:[`Removed: {0}`,`削除済み: {0}`,`已移除：{0}`],noticeUntil:[`until {0}`,`{0}まで`,`截至 {0}`],temporary:[`{0} temporary {table is|tables are} hidden`,`一時テーブル{0}件を省略`,`已折叠 {0} 个临时表`],coarse:[`Dashed: a table-level edge, or possible lineage beyond one`,`破線: テーブル単位でのみ判明、またはその先の候補`,`虚线：仅知表级依赖，或其后可能的血缘`],provisional:[`Dotted: from a run in progress`,`点線: 実行中のジョブによる`,`点线：来自尚未结束的运行`],unresolved:[`Unknown tables in the SQL`,`SQL内の未報告テーブル`,`SQL 中尚未上报的表`],loading:[`Loading …`,`読み込み中…`,`加载中……`],slow:[`Headwater is taking longer than usual.`,`headwaterの応答に時間がかかっています。`,`headwater 响应比平时慢。`],notFound:[`This node was not found, or did not exist at the selected time.`,`この項目は存在しないか、その時点では存在しませんでした。`,`该项不存在，或在该时间点尚不存在。`],noNode:[`Set the attribute “node” to a name or an ID.`,`属性「node」に名前または ID を指定してください。`,`请将属性“node”设为名称或 ID。`],badAttribute:[`The attribute “{0}” cannot be “{1}”. Valid values: {2}.`,`属性「{0}」に「{1}」は指定できません。有効な値: {2}。`,`属性“{0}”不能为“{1}”。有效值：{2}。`],unreachable:[`{0} is not responding, or does not allow requests from {1}.`,`{0} が応答しないか、{1} からのリクエストを許可していません。`,`{0} 无响应，或不允许来自 {1} 的请求。`],retry:[`Try again`,`再試行`,`重试`],offline:[`Headwater is not responding. Is it running?`,`headwaterが応答しません。起動していますか？`,`headwater 无响应，请确认其正在运行。`],needsToken:[`This server requires a token.`,`このサーバーにはトークンが必要です。`,`此服务器需要令牌。`],token:[`Token`,`トークン`,`令牌`],signIn:[`Continue`,`続ける`,`继续`],nothing:[`No lineage yet`,`まだデータの流れがありません`,`尚无数据流`],stepScan:[`Scan a directory of SQL files, a dbt project or job definitions`,`SQL・dbtプロジェクト・ジョブ定義のフォルダーをスキャンする`,`扫描 SQL、dbt 项目或作业定义所在的文件夹`],stepOpenLineage:[`Send OpenLineage events from your jobs`,`ジョブの実行をOpenLineageで報告させる`,`让作业通过 OpenLineage 上报运行情况`],stepLoad:[`Load events from a file`,`イベントのファイルを読み込む`,`加载事件文件`],stepToken:[`If the server needs a token, set HEADWATER_TOKEN, or OPENLINEAGE_API_KEY for jobs.`,`トークンが必要なサーバーでは HEADWATER_TOKEN（ジョブでは OPENLINEAGE_API_KEY）を設定してください。`,`如果服务器需要令牌，请设置 HEADWATER_TOKEN（作业请设置 OPENLINEAGE_API_KEY）。`],copy:[`Copy`,`コピー`,`复制`],noFlows:[`This node has no known lineage.`,`リネージは不明です。`,`暂无已知血缘。`],theme:[`Switch theme`,`表示テーマ`,`明暗主题`],language:[`Language`,`言語`,`语言`],editor:[`GraphQL editor`,`GraphQLエディター`,`GraphQL 编辑器`],zoomIn:[`Zoom in`,`拡大`,`放大`],zoomOut:[`Zoom out`,`縮小`,`缩小`],fit:[`Show all`,`全体を表示`,`显示全部`],details:[`Details`,`詳細`,`详情`],sensitive:[`Sensitive`,`機密`,`敏感`],global:[`Part of a global table`,`グローバルテーブルの一部`,`全局表的一部分`],deleted:[`Deleted`,`削除済み`,`已删除`],dataStores:[`{0} {table or topic|tables and topics}`,`テーブル・トピック{0}件`,`{0} 个表和主题`],dashboards:[`Dashboards`,`ダッシュボード`,`仪表板`],pages:[`Pages`,`ページ`,`页面`],endpoints:[`Endpoints`,`エンドポイント`,`接口`],tracedCount:[`{0} traced`,`追跡済み {0} 件`,`已追踪 {0} 个`],possibleCount:[`{0} possible, beyond table-level edges`,`テーブル単位のフローの先に候補 {0} 件`,`表级依赖之后可能有 {0} 个`],unseenCount:[`{0} where a probe has not seen the values`,`プローブで値が確認されていないもの {0} 件`,`探测未发现这些值的有 {0} 个`],possibleFolded:[`Possible lineage in {0} data {store|stores}, beyond table-level edges. Show`,`テーブル単位のフローの先に候補 {0} 件。表示する`,`表级依赖之后可能还涉及 {0} 项数据。显示`],possibleShown:[`Dashed: possible lineage in {0} data {store|stores}. Hide`,`破線: 候補 {0} 件。非表示にする`,`虚线：可能涉及的 {0} 项数据。隐藏`],openDashboard:[`Open {0}`,`{0}を開く`,`打开{0}`],usage:[`Usage`,`利用状況`,`使用情况`],whoRead:[`Who read it?`,`誰が読んだ？`,`谁读取过？`],notLogged:[`Unknown: no query log covers this table.`,`不明です。対象のクエリログがありません。`,`未知：没有覆盖此表的查询日志。`],noLog:[`no log`,`ログなし`,`无日志`],loggedDays:[`A query log covers {0} of the last {1} days.`,`直近{1}日のうち{0}日分のクエリログがあります。`,`最近 {1} 天中有 {0} 天有查询日志。`],queries:[`Queries`,`クエリ数`,`查询次数`],users:[`Users`,`ユーザー数`,`用户数`],lastRead:[`Last read`,`最終参照`,`最近读取`],mostRead:[`Most read`,`よく参照されるカラム`,`最常读取`],unknownColumns:[`For {0} {query|queries}, some of the columns read are unknown.`,`{0}件のクエリは参照カラムの一部が不明です。`,`有 {0} 次查询读取的字段不完全已知。`],causes:[`Problems and their causes`,`問題とその原因`,`问题及原因`],whyLate:[`Why is it late?`,`なぜ遅れている？`,`为什么延迟？`],whatDelays:[`What could delay it?`,`遅延の要因は？`,`什么可能导致延迟？`],whyWrong:[`Check upstream for problems`,`上流の問題を調べる`,`检查上游问题`],suspects:[`Possible causes`,`考えられる原因`,`可能的原因`],examined:[`among {0} {node|nodes} upstream`,`上流の{0}件から`,`共检查上游 {0} 个节点`],noSuspect:[`No failure, delay or change was found in {0} {node|nodes} upstream.`,`上流の{0}件に失敗・遅延・変更はありません。`,`上游 {0} 个节点中未发现失败、延迟或变更。`],hopsUp:[`{0} {hop|hops} upstream`,`{0}ホップ上流`,`上游 {0} 级`],consequences:[`{0} {consequence|consequences}`,`影響 {0} 件`,`{0} 个后果`],runs:[`Recent runs`,`最近の実行`,`最近运行`],dueAt:[`Due {0}:`,`期限 {0}:`,`应于 {0} 完成：`],rowCount:[`{0} {row|rows}`,`{0} 行`,`{0} 行`],runLineage:[`Lineage of this run`,`この実行のリネージ`,`此次运行的血缘`],runInputs:[`Inputs`,`入力`,`输入`],runOutputs:[`Outputs`,`出力`,`输出`],runProducers:[`Runs that wrote its inputs`,`入力を書き込んだ実行`,`写入其输入的运行`],runConsumers:[`Runs that read its outputs`,`出力を使用した実行`,`使用其输出的运行`],ACTIVE:[`active`,`稼働中`,`活跃`],DORMANT:[`dormant`,`休止中`,`休眠`],ONE_OFF:[`one-off`,`単発`,`一次性`],ENDED:[`ended`,`終了`,`已结束`],dormantHint:[`This job is dormant: it has missed several of its usual runs.`,`このジョブは休止中です。通常の実行が数回行われていません。`,`此作业已休眠：它已错过多次例行运行。`],oneOffHint:[`This job is a one-off: it has run on only one occasion.`,`このジョブは単発で、一度しか実行されていません。`,`此作业是一次性的：它只运行过一次。`],endedHint:[`This job has ended.`,`このジョブは終了しました。`,`此作业已结束。`],successor:[`Replaced by:`,`後継ジョブ:`,`后继作业：`],variants:[`Variants`,`バリアント`,`变体`],every:[`every {0}`,`{0} ごと`,`每 {0}`],everyDays:[`every {0} days`,`{0} 日ごと`,`每 {0} 天`],firstRunAt:[`first run {0}`,`初回実行 {0}`,`首次运行 {0}`],lastRunAt:[`last run {0}`,`最終実行 {0}`,`最近运行 {0}`],environment:[`Environment`,`環境`,`环境`],fadedLine:[`Faded: dormant or one-off`,`薄い表示: 休止中または単発`,`淡色：休眠或一次性`],fadedCard:[`In this lineage graph, only inactive edges lead to this node ({0}).`,`この図では、実行されなくなったフローだけがここにつながります（{0}）。`,`在此图中，只有不再运行的数据流通向这里（{0}）。`],inactiveFolded:[`{0} data {store|stores} behind dormant or one-off edges. Show`,`休止中・単発のフローの先にデータ {0} 件。表示する`,`休眠或一次性数据流之后有 {0} 项数据。显示`],inactiveShown:[`{0} data {store|stores} behind dormant or one-off edges. Hide`,`休止中・単発のフローの先にデータ {0} 件。折りたたむ`,`休眠或一次性数据流之后有 {0} 项数据。折叠`],foreignShown:[`{0} data {store|stores} in other environments. Hide`,`他の環境のデータ {0} 件。除外する`,`其他环境的数据 {0} 项。排除`],foreignHidden:[`{0} data {store|stores} in other environments hidden. Show`,`他の環境のデータ {0} 件を除外中。表示する`,`已排除其他环境的数据 {0} 项。显示`],skippedTask:[`Skipped: {0} {1}`,`スキップ: {0} {1}`,`已跳过：{0} {1}`],runNone:[`None known`,`確認できません`,`未发现`],runReplaced:[`overwritten {0}`,`{0} に再書き込み`,`已于 {0} 重写`],runByPartition:[`same partition`,`同じパーティション`,`同一分区`],runByTime:[`inferred from timestamps`,`時刻から推定`,`根据时间推断`],runByOverlap:[`the writing run had not finished`,`書き込み側は未完了`,`写入方当时尚未完成`],runByJob:[`from the job’s lineage`,`ジョブのリネージから推定`,`根据作业血缘推断`],testsPassed:[`{1} of {0} {test|tests} passed when they last ran.`,`前回はテスト{0}件中{1}件が成功しました。`,`最近一次 {0} 个测试中 {1} 个通过。`],deadlines:[`Deadlines`,`期限`,`截止时间`],noDeadlines:[`No deadlines are set.`,`期限はまだありません。`,`尚无截止时间。`],notNeeded:[`No deadline depends on this node.`,`これを必要とする期限はありません。`,`没有依赖它的截止时间。`],markCore:[`Set deadline`,`期限を設定`,`设置截止时间`],timeZone:[`Time zone`,`タイムゾーン`,`时区`],criticalPath:[`Critical path`,`クリティカルパス`,`关键路径`],timeSpan:[`{0}–{1}`,`{0}〜{1}`,`{0}–{1}`],runAgain:[`if rerun: about {0}–{1}`,`再実行した場合: {0}〜{1} 頃`,`如果重跑：约 {0}–{1}`],expectedSpan:[`at best {0}–{1}`,`最短で {0}〜{1}`,`最早 {0}–{1}`],runningSpan:[`since {0}, expected to end {1}`,`{0} から、{1} 終了見込み`,`自 {0}，预计 {1} 结束`],latestBy:[`needed by {0}`,`{0} までに必要`,`最晚 {0}`],timelineHint:[`The timeline shows the critical path. Dashed bars are predictions, and diamonds mark when each job must finish. The red line is the deadline, and the dotted line is the current time.`,`クリティカルパス。破線のバーは予測、ひし形は最遅完了時刻、赤線は期限、点線は現在です。`,`关键路径。虚线条为预测，菱形为最晚完成时间，红线为截止时间，点线为当前时间。`],silentTasks:[`{0} {job reports|jobs report} no runs, such as {1}. The prediction assumes that such jobs take no time.`,`{1} など{0}件のジョブは実行を報告しないため、所要時間は0とみなします。`,`{1} 等 {0} 个作业未上报运行，按不耗时计算。`],asked:[`Must finish by`,`求められる完了時刻`,`要求完成时间`],signature:[`Signature`,`承諾`,`签署`],signFor:[`Sign for {0}`,`{0} として承諾`,`代表 {0} 签署`],signedBy:[`Signed by {0}`,`{0} が承諾`,`{0} 已签署`],signedLess:[`The requirement is now stricter than what {0} signed.`,`{0} が承諾した内容より厳しくなっています。`,`当前要求超出了 {0} 签署的内容。`],watch:[`Watch`,`ウォッチ`,`关注`],unwatch:[`Stop`,`解除`,`取消`],watched:[`{0} is notified about this node.`,`{0} に通知します。`,`通知 {0}。`],watchedUpstream:[`{0} is notified about this node and everything upstream.`,`上流も含めて {0} に通知します。`,`连同上游一起通知 {0}。`],alsoUpstream:[`and everything upstream`,`上流も含む`,`包括所有上游`],receiver:[`Receiver`,`通知先`,`接收方`],noReceivers:[`No notification receivers are configured. Add one to the server settings, and restart the server:`,`メッセージの宛先が設定されていません。サーバーの設定に追加して再起動してください：`,`尚未配置消息接收方。请在服务器设置中添加并重启：`],tryWatching:[`See what would have been sent in the last week:`,`過去 1 週間に送られたはずの内容を確認：`,`查看过去一周本会发送的消息：`],starterHint:[`Rules can add the tag {0} to columns whose names suggest personal data. The tag then propagates downstream.`,`個人データらしい名前のカラムに、ルールでタグ {0} を付けられます。タグは値の流れをたどります。`,`规则可为名称像个人数据的字段加上标签 {0}，标签随后会跟随数据流动。`],starterPreview:[`Preview the rules`,`対象を確認する`,`预览将被标记的字段`],starterMatches:[`The rules would tag {0} {column|columns}.`,`{0} 件のカラムが対象です。`,`将标记 {0} 个字段。`],starterApply:[`Apply these rules`,`このルールを設定`,`启用这些规则`],tag:[`Tag`,`タグ`,`标签`],"DECLARE TAG":[`Add a tag`,`タグを追加`,`添加标签`],"REMOVE TAG":[`Add a tag exception`,`タグの例外にする`,`设为标签的例外`],tagHint:[`Enter name or name=value. The tag propagates downstream.`,`name または name=value の形で入力します。タグはデータとともに下流へ伝わります。`,`格式为 name 或 name=value。标签会随数据传播到下游。`],exceptionHint:[`The tag will no longer apply to this node or propagate from it.`,`タグはここでは適用されなくなり、下流にも伝わりません。`,`该标签在此不再适用，也不再向下游传播。`],declaredTag:[`Tag {0}`,`タグ {0}`,`标签 {0}`],tagException:[`Exception for tag {0}`,`タグ {0} の例外`,`标签 {0} 的例外`],tagPath:[`The path of {0}`,`{0} の経路`,`{0} 的路径`],possible:[`possible`,`可能性あり`,`可能`],onlyLoads:[`only loads`,`読み込みのみ`,`仅加载`],alsoLoads:[`in some of its columns, and it loads more`,`一部のカラムに含まれ、ほかの値も読み込みます`,`部分字段含有此类数据，另有一些被加载`],loadsSensitive:[`Only loads sensitive data`,`機密データの読み込みのみ`,`仅加载敏感数据`],unseenFolded:[`{0} hidden where a probe has not seen the values. Show`,`プローブで値が確認されていない {0} 件を非表示中。表示する`,`已隐藏 {0} 处探测未见到值的位置。显示`],unseenShown:[`Hide where a probe has not seen the values`,`プローブで値が確認されていない箇所を非表示にする`,`隐藏探测未见到值的位置`],unseenLine:[`Faint dashes: only loaded, as far as a probe could see`,`薄い破線: プローブで確認できた範囲では読み込みのみ`,`淡色虚线：就探测所见，仅被加载`],unseenHint:[`“Not seen” proves nothing: requests that the tests do not make may pass the values on.`,`「未検出」は証明ではありません。テストにないリクエストでは値が渡される可能性があります。`,`“未见到”并不能证明什么：测试未发出的请求仍可能传递这些值。`],probeResults:[`Probe results`,`プローブの結果`,`探测结果`],"probe SEEN":[`seen by a probe`,`プローブで検出`,`探测已见到`],"probe NOT_SEEN":[`only loaded: not seen by a probe`,`読み込みのみ: プローブで未検出`,`仅加载：探测未见到`],"probe UNDECIDED":[`only loaded: undecided`,`読み込みのみ: 判定不能`,`仅加载：无法判定`],possiblySensitive:[`Possibly sensitive`,`機密の可能性あり`,`可能敏感`],flagFlow:[`Flag wrong or missing lineage`,`フローの誤り・欠落を報告`,`反馈错误或缺失的数据流`],flagKind:[`Problem`,`問題`,`问题`],"flag WRONG":[`An incoming edge is wrong`,`ここへのフローが誤っている`,`流入的数据流有误`],"flag MISSING":[`An incoming edge is missing`,`ここへのフローが欠けている`,`缺少流入的数据流`],"flagged WRONG":[`The edge from {0} is wrong`,`{0} からのフローが誤っている`,`来自 {0} 的数据流有误`],"flagged MISSING":[`An edge from {0} is missing`,`{0} からのフローが欠けている`,`缺少来自 {0} 的数据流`],flowSourceIfKnown:[`From (if known)`,`フロー元（わかる場合）`,`来源（如已知）`],sendFlag:[`Send`,`送信`,`提交`],flagSent:[`Flagged. The lineage will change if an editor accepts your flag.`,`報告しました。編集者が承認するとリネージに反映されます。`,`已提交。编辑者接受后血缘才会改变。`],openFlags:[`Flagged by readers`,`閲覧者からの報告`,`读者的反馈`],accept:[`Accept`,`承認`,`接受`],reject:[`Reject`,`却下`,`驳回`],"accept WRONG":[`Removes the edge`,`フローを削除します`,`将移除该数据流`],"accept MISSING":[`Adds the edge`,`フローを追加します`,`将添加该数据流`],acceptOnly:[`Closes the flag. The flag names no upstream node, so you need to add the edge yourself.`,`報告を閉じます。フロー元の指定がないため、フローは手動で追加してください。`,`将关闭该反馈。其中未指明来源，请自行添加数据流。`],restricted:[`Restricted`,`閲覧制限`,`受限`],restrictedHint:[`Access to this node is restricted by a tag. You can see only its position in the lineage graph.`,`閲覧権限のないタグが付いているため、リネージ上の位置だけを表示しています。`,`它带有您无权查看的标签，因此仅显示其在血缘中的位置。`],withheld:[`Hidden because it may reveal restricted data`,`閲覧制限のあるデータに関わるため非表示`,`可能涉及受限数据，不予显示`],forbidden:[`You do not have permission to do this.`,`この操作の権限がありません。`,`您没有执行此操作的权限。`],otherToken:[`Use another token`,`別のトークンを使う`,`使用其他令牌`],operations:[`Operations`,`運用`,`运维`],readsTab:[`Reads`,`読み取り`,`读取记录`],"report owners":[`Owners`,`所有者`,`负责人`],"question owners":[`Which tables have no owner?`,`所有者のいないテーブルは？`,`哪些表没有负责人？`],reports:[`Reports`,`レポート`,`报告`],"report security":[`Security`,`セキュリティ`,`安全`],"report drift":[`Drift`,`ドリフト`,`漂移`],"report connections":[`Connections`,`接続`,`连接`],"report quality":[`Quality`,`品質`,`质量`],"report heat":[`Heat`,`重要度`,`热度`],"report cost":[`Cost`,`コスト`,`成本`],"report unused":[`Unused`,`未使用`,`未使用`],"report layers":[`Layers`,`レイヤー`,`分层`],"question security":[`Where does sensitive data end up?`,`機密データはどこへ流れる？`,`敏感数据流向了哪里？`],"question drift":[`Do the repository, the database and the runs agree?`,`リポジトリ・データベース・実行は一致している？`,`代码库、数据库与运行是否一致？`],"question connections":[`Where does lineage break between sources?`,`つながっていないソースは？`,`哪些来源没有对上？`],"question quality":[`Can I trust this lineage?`,`このリネージは信頼できる？`,`血缘可信吗？`],"question heat":[`Which tables and jobs matter most?`,`最も依存されているのは？`,`什么被依赖得最多？`],"question cost":[`What does each table and job cost?`,`テーブルやジョブのコストは？`,`各表和作业的成本是多少？`],"question unused":[`What is no longer used?`,`止められるものは？`,`哪些可以下线？`],"question layers":[`Which edges break the warehouse’s layer rules?`,`レイヤー構成に反する箇所は？`,`哪里违反了数仓分层？`],noReport:[`This server has no such report.`,`このサーバーにそのレポートはありません。`,`此服务器没有该报告。`],computing:[`Still computing. The report appears here when it is ready.`,`計算中です。完了するとここに表示されます。`,`仍在计算，完成后将显示在此处。`],computingNewer:[`a newer result is being computed`,`新しい結果を計算中`,`正在计算新结果`],reportAge:[`as of {0} ({1} old)`,`{0} 時点（{1} 前）`,`截至 {0}（{1} 前）`],findings:[`{0} {finding|findings}`,`指摘 {0} 件`,`{0} 个问题`],omittedRows:[`{0} more {row is|rows are} not listed.`,`ほか {0} 行は表示されていません。`,`另有 {0} 行未列出。`],incompleteReport:[`This report is incomplete, so rows may be missing.`,`このレポートは不完全です。行がなくても問題がないとは限りません。`,`此报告不完整：未列出不代表没有问题。`],onlyOwner:[`Show only this owner’s rows`,`この所有者の行だけを表示`,`仅显示该负责人的行`],allResults:[`Show as a list (Shift+Enter)`,`一覧で表示（Shift+Enter）`,`以列表显示（Shift+Enter）`],searchResults:[`Search results`,`検索結果`,`搜索结果`],words:[`Search terms`,`キーワード`,`关键词`],matches:[`{0} {match|matches}`,`{0} 件`,`{0} 个结果`],atLeastMatches:[`At least {0} {match|matches}`,`{0} 件以上`,`至少 {0} 个结果`],onlyProblems:[`Only with problems`,`問題のあるもののみ`,`仅显示有问题的`],checkedFirst:[`Only the first {0} matches were checked for problems.`,`問題を確認したのは最初の {0} 件だけです。`,`仅检查了前 {0} 个结果是否有问题。`],narrowDown:[`There are too many results to list. Use search to narrow them down.`,`一覧に表示しきれません。検索で絞り込んでください。`,`数量超出列表上限，请用搜索缩小范围。`],showMore:[`Show more`,`さらに表示`,`显示更多`],showAll:[`Read more`,`すべて読む`,`展开全部`],showLess:[`Show less`,`折りたたむ`,`收起`],browse:[`Browse`,`一覧`,`浏览`],"tree DATASTORE":[`Data`,`データ`,`数据`],"tree PROCESS":[`Jobs`,`ジョブ`,`作业`],skipTree:[`Skip the tree`,`ツリーをスキップ`,`跳过目录树`],emptyFolder:[`There is nothing here.`,`ここには何もありません。`,`这里没有内容。`],job:[`job`,`ジョブ`,`作业`],columnCount:[`{0} {column|columns}`,`{0} カラム`,`{0} 个字段`],openPage:[`Open its page`,`ページを開く`,`打开详情页`],lineage:[`Lineage`,`リネージ`,`血缘`],actions:[`Actions`,`操作`,`操作`],lastWritten:[`Last written`,`最終書き込み`,`最近写入`],due:[`Due`,`期限`,`应到时间`],link:[`Link`,`リンク`,`链接`],type:[`Type`,`型`,`类型`],brokenTests:[`Tests that break`,`実行できなくなるテスト`,`将无法运行的测试`],fieldsOf:[`Fields of {0}`,`{0} のフィールド`,`{0} 的子字段`],filterColumns:[`Filter the columns`,`カラムを絞り込む`,`筛选字段`],tests:[`Tests`,`テスト`,`测试`],"test passed":[`passed`,`成功`,`通过`],"test failed":[`failed`,`失敗`,`未通过`],"test unknown":[`no known result`,`結果は不明`,`结果未知`],whatBreaks:[`What breaks?`,`何が壊れる？`,`会影响什么？`],noSql:[`This job has no known SQL.`,`このジョブの SQL は不明です。`,`此作业没有已知的 SQL。`],inputsAndReaders:[`Inputs and readers`,`入力と利用先`,`输入与使用方`],readsAndWrites:[`Reads and writes`,`読み書き`,`读写`],madeOf:[`Directly upstream`,`入力`,`来源`],feeds:[`Directly downstream`,`出力先`,`流向`],runsTab:[`Runs`,`実行`,`运行`],history:[`History`,`履歴`,`历史`],compareDays:[`Compare with {0} {day|days} ago`,`{0} 日前と比較`,`与 {0} 天前比较`],changesUpstream:[`SQL and table schema changes in the last {0} days, here and upstream`,`過去 {0} 日間の SQL とスキーマの変更（ここと上流）`,`近 {0} 天此处及上游的 SQL 与表结构变更`],moreChanges:[`There may be more changes than are listed.`,`表示されていない変更がある可能性があります。`,`可能还有未列出的变更。`],noneKnown:[`None known.`,`確認されていません。`,`没有已知的。`],incidents:[`Incidents`,`インシデント`,`故障`],wrongNow:[`What is wrong now?`,`いま何が問題？`,`现在有什么问题？`],noIncident:[`Nothing is failing or late.`,`失敗も遅延もありません。`,`没有失败或延迟。`],noIncidentKnown:[`There are no known incidents, but not everything could be checked.`,`既知のインシデントはありませんが、すべては確認できていません。`,`没有已知故障，但未能检查全部内容。`],lasting:[`For {0}`,`{0} 継続中`,`已持续 {0}`],endangers:[`Puts at risk`,`影響を受ける期限`,`危及`],heldUpBy:[`Held up by`,`遅延の原因：`,`受阻于`],options:[`Options`,`オプション`,`选项`],line:[`line {0}`,`{0} 行目`,`第 {0} 行`],indirect:[`+{0} indirect`,`間接 +{0}`,`间接 +{0}`],indirectDown:[`{0} more {table depends|tables depend} on it through filters or joins. Show`,`ほか {0} テーブルがフィルターや結合を通じて依存しています。表示する`,`另有 {0} 张表通过过滤或关联依赖它。显示`],indirectUp:[`{0} more {table affects|tables affect} its rows. Show`,`ほか {0} テーブルが行を左右します。表示する`,`另有 {0} 张表决定其行。显示`],withHidden:[`(including {0} that you hid)`,`（非表示の {0} 件を含む）`,`（含已隐藏的 {0} 个）`],ifDropped:[`If it is dropped: {0}`,`削除した場合: {0}`,`如果删除：{0}`],dropNeedsServer:[`Tests and SQL can depend on a column that has no downstream lineage. Before you drop it, run: headwater affected --drop`,`フローがなくても、テストや SQL がカラムを必要とする場合があります。削除前に実行してください: headwater affected --drop`,`即使没有数据流，测试和 SQL 也可能需要该字段。删除前请运行：headwater affected --drop`],"count breaks":[`{0} {dependent breaks|dependents break}`,`{0} 件が壊れる`,`{0} 个中断`],"count tests":[`{0} {test breaks|tests break}`,`テスト {0} 件が壊れる`,`{0} 个测试无法运行`],"count stale":[`{0} {goes|go} stale`,`{0} 件が更新されなくなる`,`{0} 个不再更新`],"count changes":[`{0} {changes|change}`,`{0} 件が変わる`,`{0} 个变化`],"count inactive":[`{0} affected only through inactive edges`,`{0} 件は停止中のフロー経由のみ`,`{0} 个仅经由不再运行的数据流`],"count fixes":[`{0} to fix`,`要修正 {0} 件`,`{0} 个需修改`],filesToEdit:[`{0} {file|files} to edit`,`編集するファイル {0} 件`,`需修改 {0} 个文件`],placesToFix:[`{0} {place|places} to fix`,`修正箇所 {0} 件`,`需修改 {0} 处`],workFirst:[`{0}, {1} of them first`,`{0}（うち {1} 件を先に）`,`{0}，其中 {1} 项需先处理`],shownOf:[`Showing {0} of {1} affected`,`影響を受ける {1} 件中 {0} 件を表示`,`显示 {1} 个受影响项中的 {0} 个`],inLoggedDays:[`in {0} logged {day|days}`,`（ログ {0} 日分）`,`（{0} 天的日志）`],"stage FIRST":[`Fix first`,`最初に修正`,`先修改`],"stage LATER":[`Then fix`,`次に修正`,`再修改`],"need JOB":[`Job`,`ジョブ`,`作业`],"need ENDPOINT":[`Endpoint`,`エンドポイント`,`接口`],"need PAGE":[`Page`,`ページ`,`页面`],"need TASK":[`Job`,`ジョブ`,`作业`],"need TEST":[`Test`,`テスト`,`测试`],"need FOREIGN_KEY":[`Foreign key`,`外部キー`,`外键`],"need GENERATED_COLUMN":[`Generated column`,`生成カラム`,`生成字段`],"need POLICY":[`Row policy`,`行ポリシー`,`行级策略`],"need TRIGGER":[`Trigger`,`トリガー`,`触发器`],"need DATABASE_OBJECT":[`Database object`,`データベースオブジェクト`,`数据库对象`],statement:[`Statement`,`SQL 文`,`语句`],callsPerDay:[`Calls a day: {0} (days observed: {1})`,`1 日あたり {0} 回 (観測日数: {1})`,`每天 {0} 次（观测 {1} 天）`],runsPerDay:[`Runs a day: {0}`,`1 日あたり {0} 回実行`,`每天运行 {0} 次`],lastUsed:[`Last used: {0}`,`最終使用: {0}`,`最近使用：{0}`],inVersion:[`Version {0}`,`バージョン {0}`,`版本 {0}`],loggedReads:[`Logged queries: {0} (days covered: {1})`,`ログ上のクエリ: {0} 件 (対象日数: {1})`,`日志中的查询：{0} 次（覆盖 {1} 天）`],tracedDays:[`Days covered by traces: {0}`,`トレースの対象日数: {0}`,`链路追踪覆盖 {0} 天`],tracedUse:[`Traced services`,`トレース対象のサービス`,`被追踪的服务`],neededTables:[`Tables that it needs`,`必要なテーブル`,`所需的表`],"outcome breaks":[`Breaks`,`壊れる`,`中断`],"outcome stale":[`Goes stale`,`更新されなくなる`,`不再更新`],"outcome changes":[`Changes`,`変わる`,`变化`],"outcome inactive":[`Only through dormant or one-off edges`,`休止中・単発のフロー経由のみ`,`仅经由休眠或一次性数据流`],noValueAffected:[`No values change, but rows do.`,`値は変わりませんが、行が変わります。`,`取值不变，但行会变化。`],nothingKnownAffected:[`No effect was found, but that is not certain.`,`影響は見つかりませんが、確実ではありません。`,`未发现影响，但并不确定。`],notCertain:[`(not certain)`,`（不確実）`,`（不确定）`],withDoubted:[`{0} ({1} in doubt)`,`{0}（うち {1} 件は不確実）`,`{0}（其中 {1} 个存疑）`],seeDoubt:[`In doubt [{0}]`,`不確実 [{0}]`,`存疑 [{0}]`],ownersToTell:[`Owners to notify:`,`連絡する所有者:`,`需通知的负责人：`],allRows:[`Common to all: {0}`,`すべて共通: {0}`,`全部均为：{0}`],otherConditions:[`{0} more {condition does|conditions do} not affect this column`,`このカラムに影響しない条件がほかに {0} 件`,`另有 {0} 个条件不影响该字段`],FILTER:[`Filter:`,`絞り込み条件:`,`过滤条件：`],GROUP_BY:[`Grouped by:`,`集計単位:`,`分组依据：`],"FILTER in":[`Filter in {0}:`,`{0} の絞り込み条件:`,`{0} 中的过滤条件：`],"GROUP_BY in":[`{0} is grouped by:`,`{0} の集計単位:`,`{0} 的分组依据：`],tableCount:[`{0} {table|tables}`,`{0} テーブル`,`{0} 张表`],filterTables:[`Filter the tables`,`テーブルを絞り込む`,`筛选表`],dotLegend:[`Sensitive data (a ring means possibly sensitive)`,`機密データ（輪は可能性のみ）`,`敏感数据（空心表示仅为可能）`],legend:[`Legend`,`凡例`,`图例`],keyDetails:[`Go to the details panel`,`詳細へ移動`,`移到详情`],keyGraph:[`Go to the lineage graph`,`リネージ図へ移動`,`移到血缘图`],findInCode:[`Find in the code`,`コード内を検索`,`在代码中查找`],code:[`Code`,`コード`,`代码`],sourceCode:[`Source`,`ソース`,`源代码`],compiledSql:[`Compiled SQL`,`コンパイル済み SQL`,`编译后的 SQL`],arguments:[`Arguments`,`引数`,`参数`],inTables:[`in {0} tables`,`{0} テーブルにあり`,`见于 {0} 张表`],otherNames:[`{0} more {column has|columns have} a different name. Show`,`名前の異なるカラムがほかに {0} 件。表示する`,`另有 {0} 个其他名称的字段。显示`],withFlows:[`{0} with lineage`,`リネージあり {0} 件`,`{0} 个有血缘`],withoutInputs:[`Origins (no known inputs)`,`ソース（既知の入力なし）`,`源头（无已知输入）`],otherInputs:[`Intermediate nodes`,`途中`,`中间环节`],noSuspectWithoutRuns:[`No SQL or table schema changes were found in {0} {node|nodes} upstream. Failures and delays are unknown because the jobs report no runs.`,`上流の{0}件に SQL やスキーマの変更はありません。ジョブが実行を報告しないため、失敗や遅延は不明です。`,`上游 {0} 个节点中未发现 SQL 或表结构变更。作业未上报运行，因此失败和延迟未知。`],compiledLine:[`compiled line {0}`,`コンパイル後の {0} 行目`,`编译后第 {0} 行`],notKnown:[`Unknown`,`不明`,`未知`],notAllChecked:[`Not everything upstream could be checked, so a cause may have been missed.`,`上流をすべては確認できなかったため、原因を見落としている可能性があります。`,`未能检查全部上游，可能遗漏了原因。`],sourceProblems:[`Sources: {0} {problem|problems}`,`ソース: 問題 {0} 件`,`数据源：{0} 个问题`],rowsToReview:[`{0} {row|rows} to review`,`確認が必要な行 {0} 件`,`{0} 行待查看`],nothingToReview:[`Inconclusive: see the notes below`,`判断できません。下の注記を参照してください`,`尚无结论：请查看下方说明`],unseenReaders:[`People and unconnected tools may still query this data. Connect a query log to find out.`,`人や未接続のツールが参照している可能性はあります。確認にはクエリログが必要です。`,`用户或未接入的工具仍可能查询它，只有查询日志才能确认。`],noTestResults:[`These tests have no known results.`,`これらのテストの結果は不明です。`,`这些测试的结果未知。`]},on={FAILED_RUN:[`実行失敗`,`运行失败`],MISSING_RUN:[`未完了の実行`,`运行缺失`],LATE_PARTITION:[`パーティション遅延`,`分区延迟`],FAILED_TEST:[`テスト失敗`,`测试失败`],ROW_DROP:[`行数の急減`,`行数骤降`],CHANGED_SQL:[`SQLの変更`,`SQL 变更`],CHANGED_SCHEMA:[`スキーマの変更`,`结构变更`],SAFE:[`順調`,`安全`],AT_RISK:[`危険`,`有风险`],MISSED:[`超過`,`已超时`],WAITING:[`待機中`,`等待中`],DONE:[`完了`,`已完成`],FAILED:[`失敗`,`失败`],STALE:[`再実行が必要`,`需重跑`],TABLE:[`テーブル`,`表`],VIEW:[`ビュー`,`视图`],MATERIALIZED_VIEW:[`マテリアライズドビュー`,`物化视图`],COLUMN:[`カラム`,`字段`],TOPIC:[`トピック`,`主题`],STREAM:[`ストリーム`,`流`],KEY_VALUE:[`キーバリュー`,`键值存储`],FILE:[`ファイル`,`文件`],ENDPOINT:[`エンドポイント`,`接口`],PAGE:[`ページ`,`页面`],EVENT:[`イベント`,`事件`],DASHBOARD:[`ダッシュボード`,`仪表板`],CHART:[`チャート`,`图表`],REPORT:[`レポート`,`报表`],METRIC:[`指標`,`指标`],MODEL:[`モデル`,`模型`],SERVICE:[`サービス`,`服务`],APPLICATION:[`アプリケーション`,`应用`],SYNC:[`同期`,`同步`],SCRIPT:[`スクリプト`,`脚本`],QUERY:[`クエリ`,`查询`],UNKNOWN:[`不明`,`未知`],IDENTITY:[`そのまま`,`直接复制`],TRANSFORMATION:[`変換`,`转换`],AGGREGATION:[`集計`,`聚合`],JOIN:[`結合`,`关联`],FILTER:[`フィルター`,`过滤`],GROUP_BY:[`グループ化`,`分组`],SORT:[`並べ替え`,`排序`],WINDOW:[`ウィンドウ`,`窗口`],SCAN:[`読み取り`,`扫描`],PROJECT:[`射影`,`投影`],AGGREGATE:[`集計`,`聚合`],WRITE:[`書き込み`,`写入`],SET:[`集合演算`,`集合运算`],CONDITIONAL:[`条件`,`条件`],OTHER:[`その他`,`其他`],START:[`開始`,`已开始`],RUNNING:[`実行中`,`运行中`],COMPLETE:[`完了`,`已完成`],FAIL:[`失敗`,`失败`],ABORT:[`中止`,`已中止`],LIMIT:[`件数の上限`,`数量上限`],DEADLINE:[`時間切れ`,`超时`],EDGES:[`線の数の上限`,`连线数量上限`]},sn={en:`English`,ja:`日本語`,zh:`中文`},cn=[document.documentElement.lang,...navigator.languages].map(e=>e.slice(0,2)).find(e=>e in sn)??`en`,ln=Object.keys(sn).indexOf(cn),un=new Intl.NumberFormat(cn),R=function(e){return(t,...n)=>e[t][ln].replace(/\{([a-z ]+)\|([a-z ]+)\}/g,n[0]===1?`$1`:`$2`).replace(/\{(\d)\}/g,(e,t)=>{let r=n[Number(t)];return typeof r==`number`?un.format(r):r??``})}(an),dn=e=>on[e]?.[ln-1]??e.toLowerCase().replaceAll(`_`,` `),fn=e=>new Date(e).toLocaleString(cn,{month:`short`,day:`numeric`,hour:`2-digit`,minute:`2-digit`,hourCycle:`h23`,...e.slice(0,4)!==String(new Date().getFullYear())&&{year:`numeric`}}),pn=({activity:e,lastRunAt:t})=>R(e)+(t?` · ${R(`lastRunAt`,fn(t))}`:``),mn=e=>new Date(e).toLocaleTimeString(cn,{hour:`2-digit`,minute:`2-digit`,hourCycle:`h23`});Intl.DateTimeFormat().resolvedOptions().timeZone;var hn={get:()=>sessionStorage.getItem(`token`)??``,set:e=>sessionStorage.setItem(`token`,e)},gn=()=>hn.get()?{Authorization:`Bearer ${hn.get()}`}:{},_n=15,vn=1/0,yn;async function bn(){let e=await fetch(`auth/session`,{headers:gn(),signal:AbortSignal.timeout(3e4)});if(!e.ok)throw Error(`HTTP ${e.status}`);let t=await e.json();return vn=Date.now()+((t.expiresIn??1/0)-_n)*1e3,t}var xn=!0;async function Sn(){!xn&&!yn&&Date.now()<vn||(xn=!1,await(yn??=(window.isSecureContext?navigator.locks.request(`session`,bn):bn()).finally(()=>yn=void 0)).catch(()=>void 0))}var Cn=class extends Error{code;constructor(e,t){super(t),this.code=e}},z=class extends String{__apiType;value;__meta__;constructor(e,t){super(e),this.value=e,this.__meta__=t}toString(){return this.value}};new z(`
    fragment TagMark on Tag {
  name
  value
  possible
  level
  exposure
  probe
}
    `,{fragmentName:`TagMark`}),new z(`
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
}`,{fragmentName:`NodeSummary`}),new z(`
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
}`,{fragmentName:`Listed`}),new z(`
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
    `,{fragmentName:`Defined`}),new z(`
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
    `,{fragmentName:`ReportedSource`}),new z(`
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
}`,{fragmentName:`Reporters`}),new z(`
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
    `,{fragmentName:`PathNode`}),new z(`
    fragment ReportValue on ReportValue {
  text
  number
  estimated
}
    `,{fragmentName:`ReportValue`}),new z(`
    fragment StarterRule on TagRule {
  name
  tag
  value
  column
  except
  type
  description
}
    `,{fragmentName:`StarterRule`}),new z(`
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
}`,{fragmentName:`StarterMatches`}),new z(`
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
    `,{fragmentName:`Problem`}),new z(`
    fragment RunData on RunData {
  nodeId
  name
  partitions
  basis
  replacedAt
}
    `,{fragmentName:`RunData`}),new z(`
    fragment LinkedRun on LineageRun {
  process {
    id
    name
  }
  runId
  state
  startedAt
}
    `,{fragmentName:`LinkedRun`}),new z(`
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
    `,{fragmentName:`NeedDetails`}),new z(`
    fragment Alert on Notification {
  time
  title
  lines
  receiver
}
    `,{fragmentName:`Alert`}),new z(`
    fragment ReadStore on ReportedName {
  id
  region
  namespace
  name
}
    `,{fragmentName:`ReadStore`}),new z(`
    fragment PlanOperator on PlanNode {
  number
  operator
  inputs
  snippet
}
    `,{fragmentName:`PlanOperator`}),new z(`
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
      producers {
        owners
      }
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
}`,{fragmentName:`NodeDetails`}),new z(`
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
    `,{fragmentName:`Destination`}),new z(`
    fragment Distances on Lineage {
  nodes {
    distance
    node {
      id
    }
  }
}
    `,{fragmentName:`Distances`}),new z(`
    fragment DoubtCause on DoubtCause {
  id
  kind
  summary: summaryPhrase
  remedy: remedyPhrase
}
    `,{fragmentName:`DoubtCause`}),new z(`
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
}`,{fragmentName:`Doubt`}),new z(`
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
}`,{fragmentName:`Hop`}),new z(`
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
}`),new z(`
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
}`),new z(`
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
}`),new z(`
    query Resolve($name: String!) {
  lineage(of: {name: $name}, granularity: COLUMN, depth: 0, limit: 1) {
    root {
      id
    }
  }
}
    `),new z(`
    query RegionNames {
  regions {
    name
  }
}
    `),new z(`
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
}`),new z(`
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
    `),new z(`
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
}`),new z(`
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
}`),new z(`
    mutation AcknowledgeIncident($incident: ID!, $acknowledged: Boolean!, $note: String) {
  acknowledgeIncident(
    incident: $incident
    acknowledged: $acknowledged
    note: $note
  ) {
    version
  }
}
    `),new z(`
    mutation AssignIncident($incident: ID!, $to: String, $note: String) {
  assignIncident(incident: $incident, to: $to, note: $note) {
    version
  }
}
    `),new z(`
    mutation MuteIncident($incident: ID!, $until: DateTime, $note: String) {
  muteIncident(incident: $incident, until: $until, note: $note) {
    version
  }
}
    `),new z(`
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
}`),new z(`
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
}`),new z(`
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
    `);var wn=new z(`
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
    `);new z(`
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
}`),new z(`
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
    `),new z(`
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
}`),new z(`
    mutation Declare($change: DeclarationInput!) {
  declare(changes: [$change]) {
    position
  }
}
    `),new z(`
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
}`),new z(`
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
}`),new z(`
    mutation AcceptDoubts($doubts: [DoubtInput!]!, $reason: String!) {
  acceptDoubts(doubts: $doubts, reason: $reason) {
    __typename
  }
}
    `),new z(`
    mutation ReopenDoubts($stableIds: [String!]!) {
  reopenDoubts(stableIds: $stableIds) {
    __typename
  }
}
    `),new z(`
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
    `),new z(`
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
}`);var Tn=new z(`
    query TagSettings {
  tagSettings {
    levels
    definitions {
      name
    }
  }
}
    `);new z(`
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
}`),new z(`
    query AwaitTags($of: NodeRef!) {
  tagged(of: $of, first: 1) {
    complete
  }
}
    `),new z(`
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
    `),new z(`
    mutation FlagFlow($kind: FlowFlagKind!, $from: NodeRef, $to: NodeRef!, $why: String) {
  flagFlow(kind: $kind, from: $from, to: $to, why: $why) {
    version
  }
}
    `),new z(`
    mutation ResolveFlag($number: Int!, $accept: Boolean!) {
  resolveFlag(number: $number, accept: $accept) {
    version
  }
}
    `),new z(`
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
}`),new z(`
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
}`),new z(`
    mutation DefineStarterTag($tag: String!, $level: String) {
  defineTag(name: $tag, level: $level, why: "personal data") {
    changed
  }
}
    `),new z(`
    mutation DeclareTags($changes: [DeclarationInput!]!) {
  declare(changes: $changes) {
    position
  }
}
    `),new z(`
    mutation SetStarterRules($rules: [TagRuleInput!]!) {
  setTagRules(rules: $rules) {
    changed
  }
}
    `);var En=new z(`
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
}`);new z(`
    query RootCause($of: NodeRef!, $symptom: Symptom, $at: DateTime, $first: Int!) {
  rootCause(of: $of, symptom: $symptom, at: $at, first: $first) {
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
}`),new z(`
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
}`);var er=new z(`
    query DeadlineList($name: String, $through: NodeRef, $at: DateTime) {
  deadlines(name: $name, through: $through, at: $at) {
    deadlines {
      name
      priority
      at
      timeZone
      why
      declared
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
}`);new z(`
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
}`),new z(`
    mutation SignDeadline($name: String!, $owner: String!) {
  signDeadline(name: $name, owner: $owner) {
    version
  }
}
    `),new z(`
    mutation SetDeadline($name: String!, $of: NodeRef!, $at: String, $timeZone: String!, $priority: String!, $why: String!) {
  setDeadline(
    name: $name
    of: $of
    at: $at
    timeZone: $timeZone
    priority: $priority
    why: $why
  ) {
    version
  }
}
    `),new z(`
    mutation RemoveDeadline($name: String!) {
  removeDeadline(name: $name) {
    version
  }
}
    `),new z(`
    query Watches($of: NodeRef!) {
  notificationRules(of: $of) {
    name
    receiver
    upstream
    events
  }
  notificationReceivers {
    name
  }
}
    `),new z(`
    mutation Watch($rule: NotificationRuleInput!) {
  setNotificationRule(rule: $rule) {
    version
  }
}
    `),new z(`
    mutation Unwatch($name: String!) {
  removeNotificationRule(name: $name) {
    version
  }
}
    `),new z(`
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
}`),new z(`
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
    `),new z(`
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
}`),new z(`
    query IfDropped($of: NodeRef!, $asOf: DateTime) {
  impact(of: $of, change: DROP, asOf: $asOf, limit: 10000) {
    affected {
      effect
      cause
      activity
      doubt
    }
    tests {
      doubt
    }
    fixes {
      active
    }
    certain
    complete
  }
}
    `),new z(`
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
}`),new z(`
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
}`),new z(`
    query RegionStates {
  regions {
    name
    healthy
    problem
    position
    lagSeconds
  }
}
    `),new z(`
    query SilentRegions {
  regions {
    name
    healthy
    problem
    sources {
      name
    }
  }
}
    `),new z(`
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
    `),new z(`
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
    `),new z(`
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
    `),new z(`
    mutation ReplayDeadLetter($region: String!, $key: String!) {
  replayDeadLetter(region: $region, key: $key)
}
    `),new z(`
    mutation DropDeadLetter($region: String!, $key: String!) {
  dropDeadLetter(region: $region, key: $key)
}
    `),new z(`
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
    `),new z(`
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
    upstream
    events
  }
}
    `),new z(`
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
}`),new z(`
    query AlertPreview($name: String, $rule: NotificationRuleInput) {
  notificationDryRun(name: $name, rule: $rule) {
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
}`),new z(`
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
}`),new z(`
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
}`),new z(`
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
}`);var tr=new z(`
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
}`),nr=new z(`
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
}`);new z(`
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
}`),new z(`
    query RecentChanges($first: Int!, $meaningful: Boolean!) {
  recentChanges(first: $first, meaningful: $meaningful) {
    changes {
      time
      kind
      cosmetic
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
}`),new z(`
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
      producers {
        owners
      }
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
}`),new z(`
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
    `),new z(`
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
}`);var rr=new z(`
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
}`);new z(`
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
}`),new z(`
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
}`),new z(`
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
}`),new z(`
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
      producers {
        owners
      }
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
}`),new z(`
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
    `),new z(`
    query Facets($of: NodeRef!) {
  node(of: $of) {
    facets
  }
}
    `);var ir=[`IDENTITY`,`TRANSFORMATION`,`AGGREGATION`,`CONDITIONAL`],ar=({kinds:e})=>e.filter(e=>ir.includes(e)).join()===`IDENTITY`,or=(e,t)=>`${e} ${t}`;function sr(e,t){let n={nodes:new Map,edges:new Map,before:new Map,after:new Map,starts:new Set,temporary:0,unimportant:0,unseen:0},r=(e,t,n)=>{let r=e.get(t);r?r.add(n):e.set(t,new Set([n]))};for(let i of e){for(let{node:e,upstream:r,downstream:a}of i.nodes)n.nodes.set(e.id,e),i.root.id===t&&e.__typename===`DataStore`&&(r??a)===0&&n.starts.add(e.id);for(let e of i.edges)n.edges.set(or(e.from,e.to),e),r(n.after,e.from,e.to),r(n.before,e.to,e.from);n.temporary=Math.max(n.temporary,i.hidden.temporary)}for(let t of[`unimportant`,`unseen`]){let[r=0,i=0,...a]=e.map(e=>e.hidden[t]);n[t]=Math.max(r+i,...a)}return n}function cr(e,t,n){let r=new Map(n.map(e=>[or(e.from,e.to),e.probe])),i=(e,t)=>({from:e,to:t,kinds:[],coarse:!1,activity:`ACTIVE`,lastRunAt:null,crossRegion:!1,viaGlobal:null,sources:[],probe:r.get(or(e,t))??null});return sr(e.map(e=>({root:{__typename:`DataStore`,id:t},nodes:e.nodes.map(e=>({node:e,upstream:e.id===t?0:null,downstream:null})),edges:e.paths.flatMap(e=>e.slice(1).map((t,n)=>i(e[n],t))),complete:e.complete,doubts:e.doubts,truncated:null,gaps:e.gaps,hidden:{temporary:0,unimportant:0,filtered:0,unseen:0}})),t)}var lr=e=>e.length>22,ur=e=>e.replace(/^[a-z0-9+-]+:\/\//i,``);function dr(e,t,n=1/0,r){let i=new Map(Array.from(t,e=>[e,0]));for(let[t,a]of i)if(a<n)for(let n of e.get(t)??[])i.has(n)||r&&!r(n)||i.set(n,a+1);return i}var fr=/^(.+) \((?:dashboard|chart|metric)(?: .+)?\)$/;function pr(e){let t=fr.exec(e)?.[1];if(t)return[``,t];if(/[ {]/.test(e)||e.startsWith(`/`)&&e.split(`/`).length<3)return[``,e];let n=e.includes(`/`)?e.lastIndexOf(`/`):e.lastIndexOf(`.`);return n>0&&n<e.length-1?[e.slice(0,n+1),e.slice(n+1)]:[``,e]}var mr=e=>e.__typename===`DataStore`?e.storeKind:e.__typename===`Process`?e.processKind:`COLUMN`,hr=e=>e&&e.__typename!==`Column`&&e.environment||``,gr=e=>e.restricted?`RESTRICTED`:mr(e);function B(e,t){let n=new Map;for(let r of e){let e=t(r);n.get(e)?.push(r)||n.set(e,[r])}return n}var _r={id:`skipped-fields`,kind:`INCOMPLETE_ANSWER`,summary:`a static site does not follow lineage between a column and its fields`,remedy:`Run headwater scan without --html to see this lineage.`};_r.id,_r.summary,_r.remedy;var vr=e=>/[/ ]/.test(e)?` › `:`.`,yr=({name:e,path:t,restricted:n})=>function(e){let[t,n]=pr(e);return t.split(t.endsWith(`/`)?/(?<=.\/)/:/(?<=\.)/).at(-1)+n}(e)+(!t||n&&e===t?``:vr(e)+t);function br(e,t){let[n=[],...r]=e.map(t),i=n.map((e,t)=>r.every(n=>n[t]===e)),a=(e,t)=>e.filter((e,n)=>e&&i[n]===t).join(` · `);return{shared:a(n,!0),own:e=>a(t(e),!1)}}var xr=`[withheld]`,Sr=/restricted-[0-9a-f]{16}(?:#restricted-[0-9a-f]{16})?/g,Cr=new Set([`evidence`,`reason`,`doubt`]);function wr(e,t){return!e.includes(`restricted-`)&&!e.includes(`[withheld]`)?JSON.parse(e):JSON.parse(e,(e,n)=>{if(typeof n!=`string`)return n;if(n===`[withheld]`)return e===`name`||e===`who`?t.restricted:t.withheld;let r=n.replace(Sr,t.restricted);return Cr.has(e)?r.replaceAll(xr,t.withheld):r})}var Tr=async function(){return{}}().catch(()=>({}));function Er(e,t,n){if(typeof e==`string`)return e.replaceAll(xr,()=>R(`withheld`));if(`parts`in e)return e.parts.map(e=>Er(e,t,n)).join(``);let r=(e.values??[]).map(e=>Er(e,t,n)),[i=``,a=``]=r;switch(e.kind){case`NAME`:case`COLUMN`:return yr({name:i,path:a,restricted:i===R(`restricted`)});case`TIME`:return fn(a);case`TIME_OF_DAY`:return mn(a);case`IN_LINE`:case`IN_COMPILED_LINE`:if(n)return i}return(t[e.kind]??e.english).replace(/\{(\d)\}/g,(e,t)=>r[Number(t)]??``)}async function ei(e){let t=await Tr,n=e=>{for(let r in e){let i=e[r];typeof i==`object`&&i&&r!==`facets`&&(`english`in i||`parts`in i?e[r]=Er(i,t,Array.isArray(e.lines)&&e.lines.length>0):n(i))}};return n({answer:e}),e}var ti=e=>e instanceof Cn&&e.code===`FORBIDDEN`,ni={url:`graphql`,headers:()=>Sn().then(gn),offline:R(`offline`)},ri=d.createContext(ni);async function ii(e,t,n,r=ni){let i=await r.headers(),a;try{a=await fetch(r.url,{method:`POST`,signal:n??null,headers:{"Content-Type":`application/json`,...i},body:JSON.stringify({query:e,variables:t})})}catch(e){throw n?.aborted?e:new Cn(`OFFLINE`,r.offline)}let o={restricted:R(`restricted`),withheld:R(`withheld`)},s=await a.text().then(e=>wr(e.replace(ai,`$1`),o)).catch(()=>null);await ei(s?.data);let c=s?.errors?.[0];if(s?.data&&(!c||Object.values(s.data).some(e=>e!==null)))return{...s.data,...c&&{warning:c.message}};throw c?new Cn(c.extensions?.code??`INTERNAL`,c.message):a.status===403?new Cn(`FORBIDDEN`,`HTTP 403`):new Cn(a.status===401?`UNAUTHENTICATED`:`OFFLINE`,`${R(`offline`)} (HTTP ${a.status})`)}var ai=/("(?:id|from|to)":"[\w-]{22,32})@[^"]*/g,oi={OFFLINE:2,UNAVAILABLE:1,OVERLOADED:2,TIMEOUT:2},si=()=>new ht({defaultOptions:{queries:{staleTime:3e4,networkMode:`always`,retry:(e,t)=>t instanceof Cn&&e<(oi[t.code]??0)}}});si();var ci=e=>void e.cancelQueries().then(()=>e.invalidateQueries());function li(e,t,n={}){let r=n.refresh??!1,i=d.useContext(ri);return function(e,t){return Ct(e,rt,t)}({queryKey:[String(e),t],queryFn:({signal:n})=>ii(e,t,n,i),enabled:(n.enabled??!0)&&!0,refetchInterval:e=>typeof r==`function`?r(e.state.data):r,...typeof r==`number`&&{staleTime:2e3},...n.retry===!1&&{retry:!1},...n.keep&&{placeholderData:ce}})}var ui=e=>(e.match(/\d+[xX]\d+|[A-Z]?[a-z]+|[A-Z]|\d+/g)??[]).join(`-`).toLowerCase();function di(e,t,n=[]){if(t==null)throw Error(`[lucide]: iconNode is required when icon name is used`);return{name:ui(e),size:24,node:t,...n.length>0?{aliases:n}:{}}}var fi=e=>{let t=``,n=!1;for(let r of e)r===`-`||r===`_`||r<=` `?n=t.length>0:(t.length===0?t+=r.toLowerCase():t+=n?r.toUpperCase():r,n=!1);return t},pi=e=>{let t=fi(e);return t.charAt(0).toUpperCase()+t.slice(1)},mi=(...e)=>{let t=new Set;for(let n of e)if(typeof n==`string`)for(let e of n.split(/\s+/))e&&t.add(e);return[...t].join(` `)},hi={xmlns:`http://www.w3.org/2000/svg`,width:24,height:24,viewBox:`0 0 24 24`,fill:`none`,stroke:`currentColor`,"stroke-width":2,"stroke-linecap":`round`,"stroke-linejoin":`round`};function gi(e){return e!=null}function _i(e,t={}){let n=t.attributeNames??{},r=e=>n[e]??e,i=e.size??e.width??hi.width,a=e.size??e.height??hi.height,o=e.aliases?.filter(e=>typeof e==`string`&&e.trim()!==``).map(e=>`lucide-${e}`)??[],s=[...e.name?[`lucide-${e.name}`]:[],...o],c=t.className?.split(` `).filter(Boolean)??[],l=t.includeDefaultClasses===!1?mi(...c):mi(`lucide`,...s,...c),u=t.strokeWidth??hi[`stroke-width`];if(t.absoluteStrokeWidth){let n=Number(u)*Number(e.size??e.width??hi.width)/Number(t.size??t.width??hi.width);Number.isFinite(n)&&(u=n)}return[`svg`,{...Object.entries(hi).reduce((e,[t,n])=>(e[r(t)]=n,e),{}),...`color`in t&&t.color&&{[r(`stroke`)]:t.color},...`size`in t&&gi(t.size)&&{[r(`width`)]:t.size,[r(`height`)]:t.size},...`width`in t&&gi(t.width)&&{[r(`width`)]:t.width},...`height`in t&&gi(t.height)&&{[r(`height`)]:t.height},[r(`stroke-width`)]:u,...l&&{[r(`class`)]:l},[r(`viewBox`)]:`0 0 ${i} ${a}`,...t.hasA11yProp===!1?{[r(`aria-hidden`)]:`true`}:{},...`attributes`in t&&t.attributes},e.node.map(e=>{let[n,i,a]=e,o=t.nonScalingStroke?{[r(`vector-effect`)]:`non-scaling-stroke`,...i}:i;return a?[n,o,a]:[n,o]})]}function vi(e,t={}){return _i(e,{...t,attributeNames:{...t.attributeNames,class:`className`,"stroke-width":`strokeWidth`,"stroke-linecap":`strokeLinecap`,"stroke-linejoin":`strokeLinejoin`,"vector-effect":`vectorEffect`}})}var yi=e=>{if(typeof e!=`object`||!e)return!1;for(let t in e)if(Object.prototype.hasOwnProperty.call(e,t)&&(t.startsWith(`aria-`)||t===`role`||t===`title`)&&e[t]!=null)return!0;return!1},bi=d.createContext({}),xi=()=>d.useContext(bi),Si=d.forwardRef(({color:e,size:t,width:n,height:r,strokeWidth:i,absoluteStrokeWidth:a,nonScalingStroke:o,className:s=``,children:c,iconNode:l=[],icon:u={node:l,aliases:[],size:24},...f},p)=>{let{size:m=24,strokeWidth:h=2,absoluteStrokeWidth:g=!1,nonScalingStroke:_=!1,color:v=`currentColor`,className:y=``}=xi()??{},b=yi(f),[x,S,C=[]]=vi(u,{color:e??v,width:n??t??m,height:r??t??m,strokeWidth:i??h,absoluteStrokeWidth:a??g,nonScalingStroke:o??_,className:mi(y,s),hasA11yProp:b,attributes:f});return d.createElement(x,{ref:p,...S},[...C.map(([e,t])=>d.createElement(e,t)),...Array.isArray(c)?c:[c]])});function V(e,t=[],n=[]){let r=typeof e==`string`?di(e,t,n):e,i=d.forwardRef(({className:e,...t},n)=>d.createElement(Si,{ref:n,icon:r,className:e,...t}));return r.name&&(i.displayName=pi(r.name)),i}var Ci={name:`app-window`,size:24,node:[[`rect`,{x:`2`,y:`4`,width:`20`,height:`16`,rx:`2`,key:`izxlao`}],[`path`,{d:`M14 4v4`,key:`o72zus`}],[`path`,{d:`M18 4v4`,key:`3b56o8`}],[`path`,{d:`M2 8h20`,key:`d11cs7`}]]};Ci.node;var wi=V(Ci),Ti={name:`arrow-down`,size:24,node:[[`path`,{d:`M12 5v14`,key:`s699le`}],[`path`,{d:`m19 12-7 7-7-7`,key:`1idqje`}]]};Ti.node;var Ei=V(Ti),ea={name:`arrow-left`,size:24,node:[[`path`,{d:`m12 19-7-7 7-7`,key:`1l729n`}],[`path`,{d:`M19 12H5`,key:`x3x0zl`}]]};ea.node;var ta=V(ea),na={name:`arrow-right`,size:24,node:[[`path`,{d:`M5 12h14`,key:`1ays0h`}],[`path`,{d:`m12 5 7 7-7 7`,key:`xquz4c`}]]};na.node;var ra=V(na),ia={name:`arrow-up`,size:24,node:[[`path`,{d:`m5 12 7-7 7 7`,key:`hav0vg`}],[`path`,{d:`M12 19V5`,key:`x0mq9r`}]]};ia.node;var aa=V(ia),oa={name:`boxes`,size:24,node:[[`path`,{d:`M2.97 12.92A2 2 0 0 0 2 14.63v3.24a2 2 0 0 0 .97 1.71l3 1.8a2 2 0 0 0 2.06 0L12 19v-5.5l-5-3z`,key:`1qlbk4`}],[`path`,{d:`m7 16.5-4.74-2.85`,key:`1o9zyk`}],[`path`,{d:`m7 16.5 5-3`,key:`va8pkn`}],[`path`,{d:`M7 16.5v5.17`,key:`jnp8gn`}],[`path`,{d:`M12 13.5V19l3.97 2.38a2 2 0 0 0 2.06 0l3-1.8a2 2 0 0 0 .97-1.71v-3.24a2 2 0 0 0-.97-1.71L17 10.5z`,key:`5rf302`}],[`path`,{d:`m17 16.5-5-3`,key:`8arw3v`}],[`path`,{d:`m17 16.5 4.74-2.85`,key:`8rfmw`}],[`path`,{d:`M17 16.5v5.17`,key:`k6z78m`}],[`path`,{d:`M7.97 4.42A2 2 0 0 0 7 6.13v4.37l5 3 5-3V6.13a2 2 0 0 0-.97-1.71l-3-1.8a2 2 0 0 0-2.06 0z`,key:`l0qva1`}],[`path`,{d:`M12 8 7.26 5.15`,key:`1vbdud`}],[`path`,{d:`m12 8 4.74-2.85`,key:`3rx089`}],[`path`,{d:`M12 13.5V8`,key:`1io7kd`}]]};oa.node;var sa=V(oa),ca={name:`braces`,size:24,node:[[`path`,{d:`M8 3H7a2 2 0 0 0-2 2v5a2 2 0 0 1-2 2 2 2 0 0 1 2 2v5c0 1.1.9 2 2 2h1`,key:`ezmyqa`}],[`path`,{d:`M16 21h1a2 2 0 0 0 2-2v-5c0-1.1.9-2 2-2a2 2 0 0 1-2-2V5a2 2 0 0 0-2-2h-1`,key:`e1hn23`}]],aliases:[`curly-braces`]};ca.node;var la=V(ca),ua={name:`chart-column`,size:24,node:[[`path`,{d:`M3 3v16a2 2 0 0 0 2 2h16`,key:`c24i48`}],[`path`,{d:`M18 17V9`,key:`2bz60n`}],[`path`,{d:`M13 17V5`,key:`1frdt8`}],[`path`,{d:`M8 17v-3`,key:`17ska0`}]],aliases:[`bar-chart-3`]};ua.node;var da=V(ua),fa={name:`circle-exclamation-point`,size:24,node:[[`circle`,{cx:`12`,cy:`12`,r:`10`,key:`1mglay`}],[`line`,{x1:`12`,x2:`12`,y1:`8`,y2:`12`,key:`1pkeuh`}],[`line`,{x1:`12`,x2:`12.01`,y1:`16`,y2:`16`,key:`4dfq90`}]],aliases:[`alert-circle`,`circle-alert`]};fa.node;var pa=V(fa),ma={name:`columns-2`,size:24,node:[[`rect`,{width:`18`,height:`18`,x:`3`,y:`3`,rx:`2`,key:`afitv7`}],[`path`,{d:`M12 3v18`,key:`108xh3`}]],aliases:[`columns`]};ma.node;var ha=V(ma),ga={name:`copy`,size:24,node:[[`rect`,{width:`14`,height:`14`,x:`8`,y:`8`,rx:`2`,ry:`2`,key:`17jyea`}],[`path`,{d:`M4 16c-1.1 0-2-.9-2-2V4c0-1.1.9-2 2-2h10c1.1 0 2 .9 2 2`,key:`zix9uf`}]]};ga.node;var _a=V(ga),va={name:`database`,size:24,node:[[`ellipse`,{cx:`12`,cy:`5`,rx:`9`,ry:`3`,key:`msslwz`}],[`path`,{d:`M3 5v14a9 3 0 0 0 18 0V5`,key:`aqi0yr`}],[`path`,{d:`M3 12a9 3 0 0 0 18 0`,key:`115u2b`}]]};va.node;var ya=V(va),ba={name:`file`,size:24,node:[[`path`,{d:`M6 22a2 2 0 0 1-2-2V4a2 2 0 0 1 2-2h8a2.4 2.4 0 0 1 1.704.706l3.588 3.588A2.4 2.4 0 0 1 20 8v12a2 2 0 0 1-2 2z`,key:`1oefj6`}],[`path`,{d:`M14 2v5a1 1 0 0 0 1 1h5`,key:`wfsgrz`}]]};ba.node;var xa=V(ba),Sa={name:`layers`,size:24,node:[[`path`,{d:`M12.83 2.18a2 2 0 0 0-1.66 0L2.6 6.08a1 1 0 0 0 0 1.83l8.58 3.91a2 2 0 0 0 1.66 0l8.58-3.9a1 1 0 0 0 0-1.83z`,key:`zw3jo`}],[`path`,{d:`M2 12a1 1 0 0 0 .58.91l8.6 3.91a2 2 0 0 0 1.65 0l8.58-3.9A1 1 0 0 0 22 12`,key:`1wduqc`}],[`path`,{d:`M2 17a1 1 0 0 0 .58.91l8.6 3.91a2 2 0 0 0 1.65 0l8.58-3.9A1 1 0 0 0 22 17`,key:`kqbvx6`}]],aliases:[`layers-3`]};Sa.node;var Ca=V(Sa),wa={name:`layout-dashboard`,size:24,node:[[`rect`,{width:`7`,height:`9`,x:`3`,y:`3`,rx:`1`,key:`10lvy0`}],[`rect`,{width:`7`,height:`5`,x:`14`,y:`3`,rx:`1`,key:`16une8`}],[`rect`,{width:`7`,height:`9`,x:`14`,y:`12`,rx:`1`,key:`1hutg5`}],[`rect`,{width:`7`,height:`5`,x:`3`,y:`16`,rx:`1`,key:`ldoo1y`}]]};wa.node;var Ta=V(wa),Ea={name:`loader-circle`,size:24,node:[[`path`,{d:`M21 12a9 9 0 1 1-6.219-8.56`,key:`13zald`}]],aliases:[`loader-2`]};Ea.node;var eo=V(Ea),to={name:`lock`,size:24,node:[[`rect`,{width:`18`,height:`11`,x:`3`,y:`11`,rx:`2`,ry:`2`,key:`1w4ew1`}],[`path`,{d:`M7 11V7a5 5 0 0 1 10 0v4`,key:`fwvmzm`}]]};to.node;var no=V(to),ro={name:`maximize`,size:24,node:[[`path`,{d:`M8 3H5a2 2 0 0 0-2 2v3`,key:`1dcmit`}],[`path`,{d:`M21 8V5a2 2 0 0 0-2-2h-3`,key:`1e4gt3`}],[`path`,{d:`M3 16v3a2 2 0 0 0 2 2h3`,key:`wsl5sc`}],[`path`,{d:`M16 21h3a2 2 0 0 0 2-2v-3`,key:`18trek`}]]};ro.node;var io=V(ro),ao={name:`megaphone`,size:24,node:[[`path`,{d:`M11 6a13 13 0 0 0 8.4-2.8A1 1 0 0 1 21 4v12a1 1 0 0 1-1.6.8A13 13 0 0 0 11 14H5a2 2 0 0 1-2-2V8a2 2 0 0 1 2-2z`,key:`q8bfy3`}],[`path`,{d:`M6 14a12 12 0 0 0 2.4 7.2 2 2 0 0 0 3.2-2.4A8 8 0 0 1 10 14`,key:`1853fq`}],[`path`,{d:`M8 6v8`,key:`15ugcq`}]]};ao.node;var oo=V(ao),so={name:`minus`,size:24,node:[[`path`,{d:`M5 12h14`,key:`1ays0h`}]]};so.node;var co=V(so),lo={name:`octagon-exclamation-point`,size:24,node:[[`path`,{d:`M12 16h.01`,key:`1drbdi`}],[`path`,{d:`M12 8v4`,key:`1got3b`}],[`path`,{d:`M15.312 2a2 2 0 0 1 1.414.586l4.688 4.688A2 2 0 0 1 22 8.688v6.624a2 2 0 0 1-.586 1.414l-4.688 4.688a2 2 0 0 1-1.414.586H8.688a2 2 0 0 1-1.414-.586l-4.688-4.688A2 2 0 0 1 2 15.312V8.688a2 2 0 0 1 .586-1.414l4.688-4.688A2 2 0 0 1 8.688 2z`,key:`1fd625`}]],aliases:[`alert-octagon`,`octagon-alert`]};lo.node;var uo=V(lo),fo={name:`pin`,size:24,node:[[`path`,{d:`M12 17v5`,key:`bb1du9`}],[`path`,{d:`M9 10.76a2 2 0 0 1-1.11 1.79l-1.78.9A2 2 0 0 0 5 15.24V16a1 1 0 0 0 1 1h12a1 1 0 0 0 1-1v-.76a2 2 0 0 0-1.11-1.79l-1.78-.9A2 2 0 0 1 15 10.76V7a1 1 0 0 1 1-1 2 2 0 0 0 0-4H8a2 2 0 0 0 0 4 1 1 0 0 1 1 1z`,key:`1nkz8b`}]]};fo.node;var po=V(fo),mo={name:`plus`,size:24,node:[[`path`,{d:`M5 12h14`,key:`1ays0h`}],[`path`,{d:`M12 5v14`,key:`s699le`}]]};mo.node;var ho=V(mo),go={name:`radio-tower`,size:24,node:[[`path`,{d:`M4.9 16.1C1 12.2 1 5.8 4.9 1.9`,key:`s0qx1y`}],[`path`,{d:`M7.8 4.7a6.14 6.14 0 0 0-.8 7.5`,key:`1idnkw`}],[`circle`,{cx:`12`,cy:`9`,r:`2`,key:`1092wv`}],[`path`,{d:`M16.2 4.8c2 2 2.26 5.11.8 7.47`,key:`ojru2q`}],[`path`,{d:`M19.1 1.9a9.96 9.96 0 0 1 0 14.1`,key:`rhi7fg`}],[`path`,{d:`M9.5 18h5`,key:`mfy3pd`}],[`path`,{d:`m8 22 4-11 4 11`,key:`25yftu`}]]};go.node;var _o=V(go),vo={name:`settings`,size:24,node:[[`path`,{d:`M9.671 4.136a2.34 2.34 0 0 1 4.659 0 2.34 2.34 0 0 0 3.319 1.915 2.34 2.34 0 0 1 2.33 4.033 2.34 2.34 0 0 0 0 3.831 2.34 2.34 0 0 1-2.33 4.033 2.34 2.34 0 0 0-3.319 1.915 2.34 2.34 0 0 1-4.659 0 2.34 2.34 0 0 0-3.32-1.915 2.34 2.34 0 0 1-2.33-4.033 2.34 2.34 0 0 0 0-3.831A2.34 2.34 0 0 1 6.35 6.051a2.34 2.34 0 0 0 3.319-1.915`,key:`1i5ecw`}],[`circle`,{cx:`12`,cy:`12`,r:`3`,key:`1v7zrd`}]]};vo.node;var yo=V(vo),bo={name:`sigma`,size:24,node:[[`path`,{d:`M18 7V5a1 1 0 0 0-1-1H6.5a.5.5 0 0 0-.4.8l4.5 6a2 2 0 0 1 0 2.4l-4.5 6a.5.5 0 0 0 .4.8H17a1 1 0 0 0 1-1v-2`,key:`wuwx1p`}]]};bo.node;var xo=V(bo),So={name:`table-2`,size:24,node:[[`path`,{d:`M3 9h18`,key:`1pudct`}],[`path`,{d:`M9 3v18`,key:`fh3hqa`}],[`rect`,{x:`3`,y:`3`,width:`18`,height:`18`,rx:`2`,key:`h1oib`}]]};So.node;var Co=V(So),wo={name:`triangle-exclamation-point`,size:24,node:[[`path`,{d:`m21.73 18-8-14a2 2 0 0 0-3.48 0l-8 14A2 2 0 0 0 4 21h16a2 2 0 0 0 1.73-3`,key:`wmoenq`}],[`path`,{d:`M12 9v4`,key:`juzpu7`}],[`path`,{d:`M12 17h.01`,key:`p32p05`}]],aliases:[`alert-triangle`,`triangle-alert`]};wo.node;var To=V(wo),Eo={name:`view`,size:24,node:[[`path`,{d:`M21 17v2a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2v-2`,key:`mrq65r`}],[`path`,{d:`M21 7V5a2 2 0 0 0-2-2H5a2 2 0 0 0-2 2v2`,key:`be3xqs`}],[`circle`,{cx:`12`,cy:`12`,r:`1`,key:`41hilf`}],[`path`,{d:`M18.944 12.33a1 1 0 0 0 0-.66 7.5 7.5 0 0 0-13.888 0 1 1 0 0 0 0 .66 7.5 7.5 0 0 0 13.888 0`,key:`11ak4c`}]]};Eo.node;var es=V(Eo),ts={name:`warehouse`,size:24,node:[[`path`,{d:`M18 21V10a1 1 0 0 0-1-1H7a1 1 0 0 0-1 1v11`,key:`pb2vm6`}],[`path`,{d:`M22 19a2 2 0 0 1-2 2H4a2 2 0 0 1-2-2V8a2 2 0 0 1 1.132-1.803l7.95-3.974a2 2 0 0 1 1.837 0l7.948 3.974A2 2 0 0 1 22 8z`,key:`doq5xv`}],[`path`,{d:`M6 13h12`,key:`yf64js`}],[`path`,{d:`M6 17h12`,key:`1jwigz`}]]};ts.node;var ns=V(ts),rs={name:`zap`,size:24,node:[[`path`,{d:`M15.914 4a1.5 1.5 0 0 0-2.474-1.561l-9 9A1.5 1.5 0 0 0 5.5 14h4.002a.5.5 0 0 1 .471.666L8.086 20a1.5 1.5 0 0 0 2.475 1.56l9-9A1.5 1.5 0 0 0 18.5 10h-3.997a.5.5 0 0 1-.472-.667z`,key:`1ozidm`}]]};rs.node;var is=V(rs),as={of:``,selected:``,process:``,up:1,down:1,grown:[],path:``,open:[],hidden:[],pinned:[],by:``,at:``,compare:!1,direct:!0,whole:!1,table:``,unimportant:!1,inactive:!1,unseen:!1,possible:!1,production:!1,change:`DATA`,rows:``,newType:``,selectOnly:!1,deadline:``,columnUp:-1,columnDown:-1,unfolded:[],allLines:!1,trail:[],report:``,kind:``,owner:``,options:[],sort:``,descending:!1,symptom:``,about:``,tab:``,filter:``,line:``,browse:``,folder:[],find:``,tag:``,unhealthy:!1,incidents:!1,namespace:``,state:``,assignee:``,user:``,days:7,operations:``};{let e=location.search,t=new URLSearchParams(e),n={...as};for(let[e,r]of Object.entries(as)){let i=t.get(e);i!==null&&(n[e]=Array.isArray(r)?i.split(` `).filter(Boolean):typeof r==`number`?Math.min(1e3,Math.max(0,Number(i)||0)):typeof r==`boolean`?i===`true`:i)}}function os(e,t,n=as){let{columnUp:r,columnDown:i,unfolded:a}=t.selected===void 0||t.selected===e.selected?e:n,o=[`of`,`selected`,`process`].some(n=>t[n]!==void 0&&t[n]!==e[n]);return{...e,columnUp:r,columnDown:i,unfolded:a,symptom:o?n.symptom:e.symptom,...t}}function ss(e){return[...B(e.toSorted((e,t)=>e.rank-t.rank),e=>e.cause.id).values()].map(e=>({...e[0].cause,...e.every(t=>t.remedy===e[0].remedy)&&{remedy:e[0].remedy},doubts:[...new Map(e.map(e=>[e.message,e])).values()]}))}var cs=e=>new Set(e.map(e=>e.stableId)).size;function ls({text:e,causes:t}){return g.jsxs(`details`,{children:[g.jsx(`summary`,{children:e}),g.jsx(`div`,{tabIndex:0,role:`group`,"aria-label":e,children:t.map(e=>g.jsx(us,{cause:e,isOnly:t.length===1},e.id))}),!1]})}function us({cause:{summary:e,remedy:t,doubts:n},isOnly:r}){let i=n.every(e=>e.acceptance),a=n.map(e=>{let n=e.acceptance?e.acceptance.reason:e.remedy!==t&&e.remedy;return g.jsxs(`p`,{children:[e.message,n&&g.jsxs(`em`,{children:[` — `,n]})]},e.message)}),o=!i&&g.jsx(`p`,{children:g.jsx(`em`,{children:t})});return r?g.jsxs(g.Fragment,{children:[o,(i||n.length>1)&&a]}):g.jsxs(`section`,{className:`cause`,children:[n.length===1?a:g.jsxs(`details`,{children:[g.jsx(`summary`,{children:R(`causeCount`,cs(n),e)}),a]}),o]})}function ds({size:e}){let[t,n]=d.useState(!1),r=v();return d.useEffect(()=>{let e=setTimeout(()=>n(!0),5e3);return()=>clearTimeout(e)},[t]),g.jsxs(g.Fragment,{children:[g.jsx(eo,{className:`spin`,size:e,"aria-hidden":`true`}),` `,R(t?`slow`:`loading`),t&&g.jsx(`button`,{onClick:()=>{n(!1),ci(r)},children:R(`retry`)})]})}var fs=()=>g.jsx(`p`,{className:`empty`,role:`status`,children:g.jsx(ds,{size:18})});function ps({error:e,retry:t}){return g.jsxs(`div`,{className:`empty`,role:`alert`,children:[g.jsx(pa,{size:22,"aria-hidden":`true`}),g.jsx(`p`,{children:e.message}),t&&g.jsx(`button`,{onClick:t,children:R(`retry`)})]})}function ms({notes:e,busy:t}){if(e.length===0&&!t)return null;let n=e.filter(e=>e.kind===`legend`||e.kind===`line`);return g.jsxs(`ul`,{className:`notes`,"aria-live":`polite`,children:[t&&g.jsx(`li`,{children:g.jsx(ds,{size:13})}),e.filter(e=>!n.includes(e)).map(e=>g.jsx(hs,{note:e},e.text)),n.length>0&&g.jsx(`li`,{className:`key`,children:g.jsxs(`details`,{children:[g.jsx(`summary`,{children:R(`legend`)}),n.map(e=>g.jsx(`p`,{className:e.kind,children:e.text},e.text))]})})]})}function hs({note:{kind:e,text:t,title:n,action:r,causes:i}}){return g.jsxs(`li`,{className:e,title:n,children:[(e===`gap`||e===`cut`)&&g.jsx(To,{size:13,"aria-hidden":`true`}),r?g.jsx(`button`,{onClick:r,children:t}):i?g.jsx(ls,{text:t,causes:i}):t]})}var gs=class extends d.Component{state={};static getDerivedStateFromError(e){return{error:e instanceof TypeError&&/import|module/i.test(e.message)?Error(R(`offline`)):e}}componentDidUpdate(e){this.state.error&&e.resetOn!==this.props.resetOn&&this.setState({error:void 0})}render(){let{error:e}=this.state;return e?g.jsx(ps,{error:e,retry:()=>this.setState({error:void 0})}):this.props.children}},_s=d.createContext(void 0);function vs({children:e}){let{data:t}=li(Tn,{},{retry:!1,refresh:3e4});return g.jsx(_s,{value:t?.tagSettings,children:e})}var ys=()=>d.useContext(_s),bs=()=>ys()?.levels??[],xs=e=>/^[Q-Za-v]([\w-]{20}[AQgw]|[\w-]{31})(@.*)?$/.test(e),Ss=e=>xs(e)&&/[a-z]/.test(e)&&/[A-Z]/.test(e),Cs=[`node`,`namespace`,`region`,`column`,`direction`,`depth`,`theme`,`server`],ws={direction:[`upstream`,`downstream`,`both`],theme:[`light`,`dark`,`auto`]};function Ts(e){let{node:t,namespace:n,region:r,column:i}=e;if(!t)return Error(R(`noNode`));for(let t of[`direction`,`theme`]){let n=e[t];if(n&&!ws[t].includes(n.toLowerCase()))return Error(R(`badAttribute`,t,n,ws[t].join(`, `)))}let a=Number(e.depth||1);if(!Number.isInteger(a)||a<1||a>100)return Error(R(`badAttribute`,`depth`,e.depth,`1–100`));let o=e.direction.toLowerCase(),s={...n&&{namespace:n},...r&&{region:r},...i&&{column:i}};return{of:{...Ss(t)&&!n?{id:t}:{name:t},...s},up:o===`downstream`?0:a,down:o===`upstream`?0:a}}function Es(e){if(typeof e==`string`||typeof e==`number`)return``+e;let t=``;if(Array.isArray(e))for(let n=0,r;n<e.length;n++)(r=Es(e[n]))!==``&&(t+=(t&&` `)+r);else for(let n in e)e[n]&&(t+=(t&&` `)+n);return t}var ec={value:()=>{}};function tc(){for(var e=0,t=arguments.length,n={},r;e<t;++e){if(!(r=arguments[e]+``)||r in n||/[\s.]/.test(r))throw Error(`illegal type: `+r);n[r]=[]}return new nc(n)}function nc(e){this._=e}function rc(e,t){return e.trim().split(/^|\s+/).map(function(e){var n=``,r=e.indexOf(`.`);if(r>=0&&(n=e.slice(r+1),e=e.slice(0,r)),e&&!t.hasOwnProperty(e))throw Error(`unknown type: `+e);return{type:e,name:n}})}nc.prototype=tc.prototype={constructor:nc,on:function(e,t){var n=this._,r=rc(e+``,n),i,a=-1,o=r.length;if(arguments.length<2){for(;++a<o;)if((i=(e=r[a]).type)&&(i=ic(n[i],e.name)))return i}else{if(t!=null&&typeof t!=`function`)throw Error(`invalid callback: `+t);for(;++a<o;)if(i=(e=r[a]).type)n[i]=ac(n[i],e.name,t);else if(t==null)for(i in n)n[i]=ac(n[i],e.name,null);return this}},copy:function(){var e={},t=this._;for(var n in t)e[n]=t[n].slice();return new nc(e)},call:function(e,t){if((i=arguments.length-2)>0)for(var n=Array(i),r=0,i,a;r<i;++r)n[r]=arguments[r+2];if(!this._.hasOwnProperty(e))throw Error(`unknown type: `+e);for(a=this._[e],r=0,i=a.length;r<i;++r)a[r].value.apply(t,n)},apply:function(e,t,n){if(!this._.hasOwnProperty(e))throw Error(`unknown type: `+e);for(var r=this._[e],i=0,a=r.length;i<a;++i)r[i].value.apply(t,n)}};function ic(e,t){for(var n=0,r=e.length,i;n<r;++n)if((i=e[n]).name===t)return i.value}function ac(e,t,n){for(var r=0,i=e.length;r<i;++r)if(e[r].name===t){e[r]=ec,e=e.slice(0,r).concat(e.slice(r+1));break}return n!=null&&e.push({name:t,value:n}),e}var oc=`http://www.w3.org/1999/xhtml`,sc={svg:`http://www.w3.org/2000/svg`,xhtml:oc,xlink:`http://www.w3.org/1999/xlink`,xml:`http://www.w3.org/XML/1998/namespace`,xmlns:`http://www.w3.org/2000/xmlns/`};function cc(e){var t=e+=``,n=t.indexOf(`:`);return n>=0&&(t=e.slice(0,n))!==`xmlns`&&(e=e.slice(n+1)),sc.hasOwnProperty(t)?{space:sc[t],local:e}:e}function lc(e){return function(){var t=this.ownerDocument,n=this.namespaceURI;return n===oc&&t.documentElement.namespaceURI===oc?t.createElement(e):t.createElementNS(n,e)}}function uc(e){return function(){return this.ownerDocument.createElementNS(e.space,e.local)}}function dc(e){var t=cc(e);return(t.local?uc:lc)(t)}function fc(){}function pc(e){return e==null?fc:function(){return this.querySelector(e)}}function mc(){return[]}function hc(e){return e==null?mc:function(){return this.querySelectorAll(e)}}function gc(e){return function(){return this.matches(e)}}function _c(e){return function(t){return t.matches(e)}}var vc=Array.prototype.find;function yc(){return this.firstElementChild}var bc=Array.prototype.filter;function xc(){return Array.from(this.children)}function Sc(e){return Array(e.length)}function Cc(e,t){this.ownerDocument=e.ownerDocument,this.namespaceURI=e.namespaceURI,this._next=null,this._parent=e,this.__data__=t}Cc.prototype={constructor:Cc,appendChild:function(e){return this._parent.insertBefore(e,this._next)},insertBefore:function(e,t){return this._parent.insertBefore(e,t)},querySelector:function(e){return this._parent.querySelector(e)},querySelectorAll:function(e){return this._parent.querySelectorAll(e)}};function wc(e,t,n,r,i,a){for(var o=0,s,c=t.length,l=a.length;o<l;++o)(s=t[o])?(s.__data__=a[o],r[o]=s):n[o]=new Cc(e,a[o]);for(;o<c;++o)(s=t[o])&&(i[o]=s)}function Tc(e,t,n,r,i,a,o){var s,c,l=new Map,u=t.length,d=a.length,f=Array(u),p;for(s=0;s<u;++s)(c=t[s])&&(f[s]=p=o.call(c,c.__data__,s,t)+``,l.has(p)?i[s]=c:l.set(p,c));for(s=0;s<d;++s)p=o.call(e,a[s],s,a)+``,(c=l.get(p))?(r[s]=c,c.__data__=a[s],l.delete(p)):n[s]=new Cc(e,a[s]);for(s=0;s<u;++s)(c=t[s])&&l.get(f[s])===c&&(i[s]=c)}function Ec(e){return e.__data__}function el(e){return typeof e==`object`&&`length`in e?e:Array.from(e)}function tl(e,t){return e<t?-1:e>t?1:e>=t?0:NaN}function nl(e){return function(){this.removeAttribute(e)}}function rl(e){return function(){this.removeAttributeNS(e.space,e.local)}}function il(e,t){return function(){this.setAttribute(e,t)}}function al(e,t){return function(){this.setAttributeNS(e.space,e.local,t)}}function ol(e,t){return function(){var n=t.apply(this,arguments);n==null?this.removeAttribute(e):this.setAttribute(e,n)}}function sl(e,t){return function(){var n=t.apply(this,arguments);n==null?this.removeAttributeNS(e.space,e.local):this.setAttributeNS(e.space,e.local,n)}}function cl(e){return e.ownerDocument&&e.ownerDocument.defaultView||e.document&&e||e.defaultView}function ll(e){return function(){this.style.removeProperty(e)}}function ul(e,t,n){return function(){this.style.setProperty(e,t,n)}}function dl(e,t,n){return function(){var r=t.apply(this,arguments);r==null?this.style.removeProperty(e):this.style.setProperty(e,r,n)}}function fl(e,t){return e.style.getPropertyValue(t)||cl(e).getComputedStyle(e,null).getPropertyValue(t)}function pl(e){return function(){delete this[e]}}function ml(e,t){return function(){this[e]=t}}function hl(e,t){return function(){var n=t.apply(this,arguments);n==null?delete this[e]:this[e]=n}}function gl(e){return e.trim().split(/^|\s+/)}function _l(e){return e.classList||new vl(e)}function vl(e){this._node=e,this._names=gl(e.getAttribute(`class`)||``)}vl.prototype={add:function(e){this._names.indexOf(e)<0&&(this._names.push(e),this._node.setAttribute(`class`,this._names.join(` `)))},remove:function(e){var t=this._names.indexOf(e);t>=0&&(this._names.splice(t,1),this._node.setAttribute(`class`,this._names.join(` `)))},contains:function(e){return this._names.indexOf(e)>=0}};function yl(e,t){for(var n=_l(e),r=-1,i=t.length;++r<i;)n.add(t[r])}function bl(e,t){for(var n=_l(e),r=-1,i=t.length;++r<i;)n.remove(t[r])}function xl(e){return function(){yl(this,e)}}function Sl(e){return function(){bl(this,e)}}function Cl(e,t){return function(){(t.apply(this,arguments)?yl:bl)(this,e)}}function wl(){this.textContent=``}function Tl(e){return function(){this.textContent=e}}function El(e){return function(){var t=e.apply(this,arguments);this.textContent=t??``}}function eu(){this.innerHTML=``}function H(e){return function(){this.innerHTML=e}}function tu(e){return function(){var t=e.apply(this,arguments);this.innerHTML=t??``}}function nu(){this.nextSibling&&this.parentNode.appendChild(this)}function ru(){this.previousSibling&&this.parentNode.insertBefore(this,this.parentNode.firstChild)}function iu(){return null}function au(){var e=this.parentNode;e&&e.removeChild(this)}function ou(){var e=this.cloneNode(!1),t=this.parentNode;return t?t.insertBefore(e,this.nextSibling):e}function su(){var e=this.cloneNode(!0),t=this.parentNode;return t?t.insertBefore(e,this.nextSibling):e}function cu(e){return function(){var t=this.__on;if(t){for(var n=0,r=-1,i=t.length,a;n<i;++n)a=t[n],(!e.type||a.type===e.type)&&a.name===e.name?this.removeEventListener(a.type,a.listener,a.options):t[++r]=a;++r?t.length=r:delete this.__on}}}function lu(e,t,n){return function(){var r=this.__on,i,a=function(e){return function(t){e.call(this,t,this.__data__)}}(t);if(r){for(var o=0,s=r.length;o<s;++o)if((i=r[o]).type===e.type&&i.name===e.name){this.removeEventListener(i.type,i.listener,i.options),this.addEventListener(i.type,i.listener=a,i.options=n),i.value=t;return}}this.addEventListener(e.type,a,n),i={type:e.type,name:e.name,value:t,listener:a,options:n},r?r.push(i):this.__on=[i]}}function uu(e,t,n){var r=cl(e),i=r.CustomEvent;typeof i==`function`?i=new i(t,n):(i=r.document.createEvent(`Event`),n?(i.initEvent(t,n.bubbles,n.cancelable),i.detail=n.detail):i.initEvent(t,!1,!1)),e.dispatchEvent(i)}function du(e,t){return function(){return uu(this,e,t)}}function fu(e,t){return function(){return uu(this,e,t.apply(this,arguments))}}var pu=[null];function mu(e,t){this._groups=e,this._parents=t}function hu(){return new mu([[document.documentElement]],pu)}mu.prototype=hu.prototype={constructor:mu,select:function(e){typeof e!=`function`&&(e=pc(e));for(var t=this._groups,n=t.length,r=Array(n),i=0;i<n;++i)for(var a=t[i],o=a.length,s=r[i]=Array(o),c,l,u=0;u<o;++u)(c=a[u])&&(l=e.call(c,c.__data__,u,a))&&(`__data__`in c&&(l.__data__=c.__data__),s[u]=l);return new mu(r,this._parents)},selectAll:function(e){e=typeof e==`function`?function(e){return function(){var t=e.apply(this,arguments);return t==null?[]:Array.isArray(t)?t:Array.from(t)}}(e):hc(e);for(var t=this._groups,n=t.length,r=[],i=[],a=0;a<n;++a)for(var o=t[a],s=o.length,c,l=0;l<s;++l)(c=o[l])&&(r.push(e.call(c,c.__data__,l,o)),i.push(c));return new mu(r,i)},selectChild:function(e){return this.select(e==null?yc:function(e){return function(){return vc.call(this.children,e)}}(typeof e==`function`?e:_c(e)))},selectChildren:function(e){return this.selectAll(e==null?xc:function(e){return function(){return bc.call(this.children,e)}}(typeof e==`function`?e:_c(e)))},filter:function(e){typeof e!=`function`&&(e=gc(e));for(var t=this._groups,n=t.length,r=Array(n),i=0;i<n;++i)for(var a=t[i],o=a.length,s=r[i]=[],c,l=0;l<o;++l)(c=a[l])&&e.call(c,c.__data__,l,a)&&s.push(c);return new mu(r,this._parents)},data:function(e,t){if(!arguments.length)return Array.from(this,Ec);var n=t?Tc:wc,r=this._parents,i=this._groups;typeof e!=`function`&&(e=function(e){return function(){return e}}(e));for(var a=i.length,o=Array(a),s=Array(a),c=Array(a),l=0;l<a;++l){var u=r[l],d=i[l],f=d.length,p=el(e.call(u,u&&u.__data__,l,r)),m=p.length,h=s[l]=Array(m),g=o[l]=Array(m);n(u,d,h,g,c[l]=Array(f),p,t);for(var _=0,v=0,y,b;_<m;++_)if(y=h[_]){for(_>=v&&(v=_+1);!(b=g[v])&&++v<m;);y._next=b||null}}return o=new mu(o,r),o._enter=s,o._exit=c,o},enter:function(){return new mu(this._enter||this._groups.map(Sc),this._parents)},exit:function(){return new mu(this._exit||this._groups.map(Sc),this._parents)},join:function(e,t,n){var r=this.enter(),i=this,a=this.exit();return typeof e==`function`?(r=e(r),r&&=r.selection()):r=r.append(e+``),t!=null&&(i=t(i),i&&=i.selection()),n==null?a.remove():n(a),r&&i?r.merge(i).order():i},merge:function(e){for(var t=e.selection?e.selection():e,n=this._groups,r=t._groups,i=n.length,a=r.length,o=Math.min(i,a),s=Array(i),c=0;c<o;++c)for(var l=n[c],u=r[c],d=l.length,f=s[c]=Array(d),p,m=0;m<d;++m)(p=l[m]||u[m])&&(f[m]=p);for(;c<i;++c)s[c]=n[c];return new mu(s,this._parents)},selection:function(){return this},order:function(){for(var e=this._groups,t=-1,n=e.length;++t<n;)for(var r=e[t],i=r.length-1,a=r[i],o;--i>=0;)(o=r[i])&&(a&&o.compareDocumentPosition(a)^4&&a.parentNode.insertBefore(o,a),a=o);return this},sort:function(e){e||=tl;function t(t,n){return t&&n?e(t.__data__,n.__data__):!t-!n}for(var n=this._groups,r=n.length,i=Array(r),a=0;a<r;++a){for(var o=n[a],s=o.length,c=i[a]=Array(s),l,u=0;u<s;++u)(l=o[u])&&(c[u]=l);c.sort(t)}return new mu(i,this._parents).order()},call:function(){var e=arguments[0];return arguments[0]=this,e.apply(null,arguments),this},nodes:function(){return Array.from(this)},node:function(){for(var e=this._groups,t=0,n=e.length;t<n;++t)for(var r=e[t],i=0,a=r.length;i<a;++i){var o=r[i];if(o)return o}return null},size:function(){let e=0;for(let t of this)++e;return e},empty:function(){return!this.node()},each:function(e){for(var t=this._groups,n=0,r=t.length;n<r;++n)for(var i=t[n],a=0,o=i.length,s;a<o;++a)(s=i[a])&&e.call(s,s.__data__,a,i);return this},attr:function(e,t){var n=cc(e);if(arguments.length<2){var r=this.node();return n.local?r.getAttributeNS(n.space,n.local):r.getAttribute(n)}return this.each((t==null?n.local?rl:nl:typeof t==`function`?n.local?sl:ol:n.local?al:il)(n,t))},style:function(e,t,n){return arguments.length>1?this.each((t==null?ll:typeof t==`function`?dl:ul)(e,t,n??``)):fl(this.node(),e)},property:function(e,t){return arguments.length>1?this.each((t==null?pl:typeof t==`function`?hl:ml)(e,t)):this.node()[e]},classed:function(e,t){var n=gl(e+``);if(arguments.length<2){for(var r=_l(this.node()),i=-1,a=n.length;++i<a;)if(!r.contains(n[i]))return!1;return!0}return this.each((typeof t==`function`?Cl:t?xl:Sl)(n,t))},text:function(e){return arguments.length?this.each(e==null?wl:(typeof e==`function`?El:Tl)(e)):this.node().textContent},html:function(e){return arguments.length?this.each(e==null?eu:(typeof e==`function`?tu:H)(e)):this.node().innerHTML},raise:function(){return this.each(nu)},lower:function(){return this.each(ru)},append:function(e){var t=typeof e==`function`?e:dc(e);return this.select(function(){return this.appendChild(t.apply(this,arguments))})},insert:function(e,t){var n=typeof e==`function`?e:dc(e),r=t==null?iu:typeof t==`function`?t:pc(t);return this.select(function(){return this.insertBefore(n.apply(this,arguments),r.apply(this,arguments)||null)})},remove:function(){return this.each(au)},clone:function(e){return this.select(e?su:ou)},datum:function(e){return arguments.length?this.property(`__data__`,e):this.node().__data__},on:function(e,t,n){var r=(e+``).trim().split(/^|\s+/).map(function(e){var t=``,n=e.indexOf(`.`);return n>=0&&(t=e.slice(n+1),e=e.slice(0,n)),{type:e,name:t}}),i,a=r.length,o;if(arguments.length<2){var s=this.node().__on;if(s){for(var c=0,l=s.length,u;c<l;++c)for(i=0,u=s[c];i<a;++i)if((o=r[i]).type===u.type&&o.name===u.name)return u.value}}else{for(s=t?lu:cu,i=0;i<a;++i)this.each(s(r[i],t,n));return this}},dispatch:function(e,t){return this.each((typeof t==`function`?fu:du)(e,t))},[Symbol.iterator]:function*(){for(var e=this._groups,t=0,n=e.length;t<n;++t)for(var r=e[t],i=0,a=r.length,o;i<a;++i)(o=r[i])&&(yield o)}};function gu(e){return typeof e==`string`?new mu([[document.querySelector(e)]],[document.documentElement]):new mu([[e]],pu)}var _u=0;function vu(){this._=`@`+(++_u).toString(36)}vu.prototype=function(){return new vu}.prototype={constructor:vu,get:function(e){for(var t=this._;!(t in e);)if(!(e=e.parentNode))return;return e[t]},set:function(e,t){return e[this._]=t},remove:function(e){return this._ in e&&delete e[this._]},toString:function(){return this._}};function yu(e){let t;for(;t=e.sourceEvent;)e=t;return e}function bu(e,t){if(e=yu(e),t===void 0&&(t=e.currentTarget),t){var n=t.ownerSVGElement||t;if(n.createSVGPoint){var r=n.createSVGPoint();return r.x=e.clientX,r.y=e.clientY,r=r.matrixTransform(t.getScreenCTM().inverse()),[r.x,r.y]}if(t.getBoundingClientRect){var i=t.getBoundingClientRect();return[e.clientX-i.left-t.clientLeft,e.clientY-i.top-t.clientTop]}}return[e.pageX,e.pageY]}var xu={passive:!1},Su={capture:!0,passive:!1};function Cu(e){e.stopImmediatePropagation()}function wu(e){e.preventDefault(),e.stopImmediatePropagation()}function Tu(e){var t=e.document.documentElement,n=gu(e).on(`dragstart.drag`,wu,Su);`onselectstart`in t?n.on(`selectstart.drag`,wu,Su):(t.__noselect=t.style.MozUserSelect,t.style.MozUserSelect=`none`)}function Eu(e,t){var n=e.document.documentElement,r=gu(e).on(`dragstart.drag`,null);t&&(r.on(`click.drag`,wu,Su),setTimeout(function(){r.on(`click.drag`,null)},0)),`onselectstart`in n?r.on(`selectstart.drag`,null):(n.style.MozUserSelect=n.__noselect,delete n.__noselect)}var ed=e=>()=>e;function td(e,{sourceEvent:t,subject:n,target:r,identifier:i,active:a,x:o,y:s,dx:c,dy:l,dispatch:u}){Object.defineProperties(this,{type:{value:e,enumerable:!0,configurable:!0},sourceEvent:{value:t,enumerable:!0,configurable:!0},subject:{value:n,enumerable:!0,configurable:!0},target:{value:r,enumerable:!0,configurable:!0},identifier:{value:i,enumerable:!0,configurable:!0},active:{value:a,enumerable:!0,configurable:!0},x:{value:o,enumerable:!0,configurable:!0},y:{value:s,enumerable:!0,configurable:!0},dx:{value:c,enumerable:!0,configurable:!0},dy:{value:l,enumerable:!0,configurable:!0},_:{value:u}})}td.prototype.on=function(){var e=this._.on.apply(this._,arguments);return e===this._?this:e};function nd(e){return!e.ctrlKey&&!e.button}function rd(){return this.parentNode}function id(e,t){return t??{x:e.x,y:e.y}}function ad(){return navigator.maxTouchPoints||`ontouchstart`in this}function od(){var e=nd,t=rd,n=id,r=ad,i={},a=tc(`start`,`drag`,`end`),o=0,s,c,l,u,d=0;function f(e){e.on(`mousedown.drag`,p).filter(r).on(`touchstart.drag`,g).on(`touchmove.drag`,_,xu).on(`touchend.drag touchcancel.drag`,v).style(`touch-action`,`none`).style(`-webkit-tap-highlight-color`,`rgba(0,0,0,0)`)}function p(n,r){if(!u&&e.call(this,n,r)){var i=y(this,t.call(this,n,r),n,r,`mouse`);i&&(gu(n.view).on(`mousemove.drag`,m,Su).on(`mouseup.drag`,h,Su),Tu(n.view),Cu(n),l=!1,s=n.clientX,c=n.clientY,i(`start`,n))}}function m(e){if(wu(e),!l){var t=e.clientX-s,n=e.clientY-c;l=t*t+n*n>d}i.mouse(`drag`,e)}function h(e){gu(e.view).on(`mousemove.drag mouseup.drag`,null),Eu(e.view,l),wu(e),i.mouse(`end`,e)}function g(n,r){if(e.call(this,n,r))for(var i=n.changedTouches,a=t.call(this,n,r),o=i.length,s=0,c;s<o;++s)(c=y(this,a,n,r,i[s].identifier,i[s]))&&(Cu(n),c(`start`,n,i[s]))}function _(e){for(var t=e.changedTouches,n=t.length,r=0,a;r<n;++r)(a=i[t[r].identifier])&&(wu(e),a(`drag`,e,t[r]))}function v(e){var t=e.changedTouches,n=t.length,r,a;for(u&&clearTimeout(u),u=setTimeout(function(){u=null},500),r=0;r<n;++r)(a=i[t[r].identifier])&&(Cu(e),a(`end`,e,t[r]))}function y(e,t,r,s,c,l){var u=a.copy(),d=bu(l||r,t),p,m,h;if((h=n.call(e,new td(`beforestart`,{sourceEvent:r,target:f,identifier:c,active:o,x:d[0],y:d[1],dx:0,dy:0,dispatch:u}),s))!=null)return p=h.x-d[0]||0,m=h.y-d[1]||0,function n(r,a,l){var g=d,_;switch(r){case`start`:i[c]=n,_=o++;break;case`end`:delete i[c],--o;case`drag`:d=bu(l||a,t),_=o}u.call(r,e,new td(r,{sourceEvent:a,subject:h,target:f,identifier:c,active:_,x:d[0]+p,y:d[1]+m,dx:d[0]-g[0],dy:d[1]-g[1],dispatch:u}),s)}}return f.filter=function(t){return arguments.length?(e=typeof t==`function`?t:ed(!!t),f):e},f.container=function(e){return arguments.length?(t=typeof e==`function`?e:ed(e),f):t},f.subject=function(e){return arguments.length?(n=typeof e==`function`?e:ed(e),f):n},f.touchable=function(e){return arguments.length?(r=typeof e==`function`?e:ed(!!e),f):r},f.on=function(){var e=a.on.apply(a,arguments);return e===a?f:e},f.clickDistance=function(e){return arguments.length?(d=(e=+e)*e,f):Math.sqrt(d)},f}function sd(e,t,n){e.prototype=t.prototype=n,n.constructor=e}function cd(e,t){var n=Object.create(e.prototype);for(var r in t)n[r]=t[r];return n}function ld(){}var ud=.7,dd=1/ud,fd=`\\s*([+-]?\\d+)\\s*`,pd=`\\s*([+-]?(?:\\d*\\.)?\\d+(?:[eE][+-]?\\d+)?)\\s*`,md=`\\s*([+-]?(?:\\d*\\.)?\\d+(?:[eE][+-]?\\d+)?)%\\s*`,hd=/^#([0-9a-f]{3,8})$/,gd=RegExp(`^rgb\\(${fd},${fd},${fd}\\)$`),_d=RegExp(`^rgb\\(${md},${md},${md}\\)$`),vd=RegExp(`^rgba\\(${fd},${fd},${fd},${pd}\\)$`),yd=RegExp(`^rgba\\(${md},${md},${md},${pd}\\)$`),bd=RegExp(`^hsl\\(${pd},${md},${md}\\)$`),xd=RegExp(`^hsla\\(${pd},${md},${md},${pd}\\)$`),Sd={aliceblue:0xf0f8ff,antiquewhite:0xfaebd7,aqua:65535,aquamarine:8388564,azure:0xf0ffff,beige:0xf5f5dc,bisque:0xffe4c4,black:0,blanchedalmond:0xffebcd,blue:255,blueviolet:9055202,brown:0xa52a2a,burlywood:0xdeb887,cadetblue:6266528,chartreuse:8388352,chocolate:0xd2691e,coral:0xff7f50,cornflowerblue:6591981,cornsilk:0xfff8dc,crimson:0xdc143c,cyan:65535,darkblue:139,darkcyan:35723,darkgoldenrod:0xb8860b,darkgray:0xa9a9a9,darkgreen:25600,darkgrey:0xa9a9a9,darkkhaki:0xbdb76b,darkmagenta:9109643,darkolivegreen:5597999,darkorange:0xff8c00,darkorchid:0x9932cc,darkred:9109504,darksalmon:0xe9967a,darkseagreen:9419919,darkslateblue:4734347,darkslategray:3100495,darkslategrey:3100495,darkturquoise:52945,darkviolet:9699539,deeppink:0xff1493,deepskyblue:49151,dimgray:6908265,dimgrey:6908265,dodgerblue:2003199,firebrick:0xb22222,floralwhite:0xfffaf0,forestgreen:2263842,fuchsia:0xff00ff,gainsboro:0xdcdcdc,ghostwhite:0xf8f8ff,gold:0xffd700,goldenrod:0xdaa520,gray:8421504,green:32768,greenyellow:0xadff2f,grey:8421504,honeydew:0xf0fff0,hotpink:0xff69b4,indianred:0xcd5c5c,indigo:4915330,ivory:0xfffff0,khaki:0xf0e68c,lavender:0xe6e6fa,lavenderblush:0xfff0f5,lawngreen:8190976,lemonchiffon:0xfffacd,lightblue:0xadd8e6,lightcoral:0xf08080,lightcyan:0xe0ffff,lightgoldenrodyellow:0xfafad2,lightgray:0xd3d3d3,lightgreen:9498256,lightgrey:0xd3d3d3,lightpink:0xffb6c1,lightsalmon:0xffa07a,lightseagreen:2142890,lightskyblue:8900346,lightslategray:7833753,lightslategrey:7833753,lightsteelblue:0xb0c4de,lightyellow:0xffffe0,lime:65280,limegreen:3329330,linen:0xfaf0e6,magenta:0xff00ff,maroon:8388608,mediumaquamarine:6737322,mediumblue:205,mediumorchid:0xba55d3,mediumpurple:9662683,mediumseagreen:3978097,mediumslateblue:8087790,mediumspringgreen:64154,mediumturquoise:4772300,mediumvioletred:0xc71585,midnightblue:1644912,mintcream:0xf5fffa,mistyrose:0xffe4e1,moccasin:0xffe4b5,navajowhite:0xffdead,navy:128,oldlace:0xfdf5e6,olive:8421376,olivedrab:7048739,orange:0xffa500,orangered:0xff4500,orchid:0xda70d6,palegoldenrod:0xeee8aa,palegreen:0x98fb98,paleturquoise:0xafeeee,palevioletred:0xdb7093,papayawhip:0xffefd5,peachpuff:0xffdab9,peru:0xcd853f,pink:0xffc0cb,plum:0xdda0dd,powderblue:0xb0e0e6,purple:8388736,rebeccapurple:6697881,red:0xff0000,rosybrown:0xbc8f8f,royalblue:4286945,saddlebrown:9127187,salmon:0xfa8072,sandybrown:0xf4a460,seagreen:3050327,seashell:0xfff5ee,sienna:0xa0522d,silver:0xc0c0c0,skyblue:8900331,slateblue:6970061,slategray:7372944,slategrey:7372944,snow:0xfffafa,springgreen:65407,steelblue:4620980,tan:0xd2b48c,teal:32896,thistle:0xd8bfd8,tomato:0xff6347,turquoise:4251856,violet:0xee82ee,wheat:0xf5deb3,white:0xffffff,whitesmoke:0xf5f5f5,yellow:0xffff00,yellowgreen:0x9acd32};sd(ld,Td,{copy(e){return Object.assign(new this.constructor,this,e)},displayable(){return this.rgb().displayable()},hex:Cd,formatHex:Cd,formatHex8:function(){return this.rgb().formatHex8()},formatHsl:function(){return df(this).formatHsl()},formatRgb:wd,toString:wd});function Cd(){return this.rgb().formatHex()}function wd(){return this.rgb().formatRgb()}function Td(e){var t,n;return e=(e+``).trim().toLowerCase(),(t=hd.exec(e))?(n=t[1].length,t=parseInt(t[1],16),n===6?Ed(t):n===3?new rf(t>>8&15|t>>4&240,t>>4&15|t&240,(t&15)<<4|t&15,1):n===8?ef(t>>24&255,t>>16&255,t>>8&255,(t&255)/255):n===4?ef(t>>12&15|t>>8&240,t>>8&15|t>>4&240,t>>4&15|t&240,((t&15)<<4|t&15)/255):null):(t=gd.exec(e))?new rf(t[1],t[2],t[3],1):(t=_d.exec(e))?new rf(t[1]*255/100,t[2]*255/100,t[3]*255/100,1):(t=vd.exec(e))?ef(t[1],t[2],t[3],t[4]):(t=yd.exec(e))?ef(t[1]*255/100,t[2]*255/100,t[3]*255/100,t[4]):(t=bd.exec(e))?uf(t[1],t[2]/100,t[3]/100,1):(t=xd.exec(e))?uf(t[1],t[2]/100,t[3]/100,t[4]):Sd.hasOwnProperty(e)?Ed(Sd[e]):e===`transparent`?new rf(NaN,NaN,NaN,0):null}function Ed(e){return new rf(e>>16&255,e>>8&255,e&255,1)}function ef(e,t,n,r){return r<=0&&(e=t=n=NaN),new rf(e,t,n,r)}function tf(e){return e instanceof ld||(e=Td(e)),e?(e=e.rgb(),new rf(e.r,e.g,e.b,e.opacity)):new rf}function nf(e,t,n,r){return arguments.length===1?tf(e):new rf(e,t,n,r??1)}function rf(e,t,n,r){this.r=+e,this.g=+t,this.b=+n,this.opacity=+r}sd(rf,nf,cd(ld,{brighter(e){return e=e==null?dd:dd**+e,new rf(this.r*e,this.g*e,this.b*e,this.opacity)},darker(e){return e=e==null?ud:ud**+e,new rf(this.r*e,this.g*e,this.b*e,this.opacity)},rgb(){return this},clamp(){return new rf(cf(this.r),cf(this.g),cf(this.b),sf(this.opacity))},displayable(){return-.5<=this.r&&this.r<255.5&&-.5<=this.g&&this.g<255.5&&-.5<=this.b&&this.b<255.5&&0<=this.opacity&&this.opacity<=1},hex:af,formatHex:af,formatHex8:function(){return`#${lf(this.r)}${lf(this.g)}${lf(this.b)}${lf((isNaN(this.opacity)?1:this.opacity)*255)}`},formatRgb:of,toString:of}));function af(){return`#${lf(this.r)}${lf(this.g)}${lf(this.b)}`}function of(){let e=sf(this.opacity);return`${e===1?`rgb(`:`rgba(`}${cf(this.r)}, ${cf(this.g)}, ${cf(this.b)}${e===1?`)`:`, ${e})`}`}function sf(e){return isNaN(e)?1:Math.max(0,Math.min(1,e))}function cf(e){return Math.max(0,Math.min(255,Math.round(e)||0))}function lf(e){return((e=cf(e))<16?`0`:``)+e.toString(16)}function uf(e,t,n,r){return r<=0?e=t=n=NaN:n<=0||n>=1?e=t=NaN:t<=0&&(e=NaN),new ff(e,t,n,r)}function df(e){if(e instanceof ff)return new ff(e.h,e.s,e.l,e.opacity);if(e instanceof ld||(e=Td(e)),!e)return new ff;if(e instanceof ff)return e;e=e.rgb();var t=e.r/255,n=e.g/255,r=e.b/255,i=Math.min(t,n,r),a=Math.max(t,n,r),o=NaN,s=a-i,c=(a+i)/2;return s?(o=t===a?(n-r)/s+(n<r)*6:n===a?(r-t)/s+2:(t-n)/s+4,s/=c<.5?a+i:2-a-i,o*=60):s=c>0&&c<1?0:o,new ff(o,s,c,e.opacity)}function ff(e,t,n,r){this.h=+e,this.s=+t,this.l=+n,this.opacity=+r}sd(ff,function(e,t,n,r){return arguments.length===1?df(e):new ff(e,t,n,r??1)},cd(ld,{brighter(e){return e=e==null?dd:dd**+e,new ff(this.h,this.s,this.l*e,this.opacity)},darker(e){return e=e==null?ud:ud**+e,new ff(this.h,this.s,this.l*e,this.opacity)},rgb(){var e=this.h%360+(this.h<0)*360,t=isNaN(e)||isNaN(this.s)?0:this.s,n=this.l,r=n+(n<.5?n:1-n)*t,i=2*n-r;return new rf(hf(e>=240?e-240:e+120,i,r),hf(e,i,r),hf(e<120?e+240:e-120,i,r),this.opacity)},clamp(){return new ff(pf(this.h),mf(this.s),mf(this.l),sf(this.opacity))},displayable(){return(0<=this.s&&this.s<=1||isNaN(this.s))&&0<=this.l&&this.l<=1&&0<=this.opacity&&this.opacity<=1},formatHsl(){let e=sf(this.opacity);return`${e===1?`hsl(`:`hsla(`}${pf(this.h)}, ${mf(this.s)*100}%, ${mf(this.l)*100}%${e===1?`)`:`, ${e})`}`}}));function pf(e){return(e=(e||0)%360)<0?e+360:e}function mf(e){return Math.max(0,Math.min(1,e||0))}function hf(e,t,n){return(e<60?t+(n-t)*e/60:e<180?n:e<240?t+(n-t)*(240-e)/60:t)*255}var gf=Math.PI/180,_f=180/Math.PI,vf=18,yf=.96422,bf=1,xf=.82521,Sf=4/29,Cf=6/29,wf=3*Cf*Cf,Tf=Cf*Cf*Cf;function Ef(e){if(e instanceof ep)return new ep(e.l,e.a,e.b,e.opacity);if(e instanceof op)return sp(e);e instanceof rf||(e=tf(e));var t=ip(e.r),n=ip(e.g),r=ip(e.b),i=tp((.2225045*t+.7168786*n+.0606169*r)/bf),a,o;return t===n&&n===r?a=o=i:(a=tp((.4360747*t+.3850649*n+.1430804*r)/yf),o=tp((.0139322*t+.0971045*n+.7141733*r)/xf)),new ep(116*i-16,500*(a-i),200*(i-o),e.opacity)}function ep(e,t,n,r){this.l=+e,this.a=+t,this.b=+n,this.opacity=+r}sd(ep,function(e,t,n,r){return arguments.length===1?Ef(e):new ep(e,t,n,r??1)},cd(ld,{brighter(e){return new ep(this.l+vf*(e??1),this.a,this.b,this.opacity)},darker(e){return new ep(this.l-vf*(e??1),this.a,this.b,this.opacity)},rgb(){var e=(this.l+16)/116,t=isNaN(this.a)?e:e+this.a/500,n=isNaN(this.b)?e:e-this.b/200;return t=yf*np(t),e=bf*np(e),n=xf*np(n),new rf(rp(3.1338561*t-1.6168667*e-.4906146*n),rp(-.9787684*t+1.9161415*e+.033454*n),rp(.0719453*t-.2289914*e+1.4052427*n),this.opacity)}}));function tp(e){return e>Tf?e**(1/3):e/wf+Sf}function np(e){return e>Cf?e*e*e:wf*(e-Sf)}function rp(e){return 255*(e<=.0031308?12.92*e:1.055*e**(1/2.4)-.055)}function ip(e){return(e/=255)<=.04045?e/12.92:((e+.055)/1.055)**2.4}function ap(e){if(e instanceof op)return new op(e.h,e.c,e.l,e.opacity);if(e instanceof ep||(e=Ef(e)),e.a===0&&e.b===0)return new op(NaN,0<e.l&&e.l<100?0:NaN,e.l,e.opacity);var t=Math.atan2(e.b,e.a)*_f;return new op(t<0?t+360:t,Math.sqrt(e.a*e.a+e.b*e.b),e.l,e.opacity)}function op(e,t,n,r){this.h=+e,this.c=+t,this.l=+n,this.opacity=+r}function sp(e){if(isNaN(e.h))return new ep(e.l,0,0,e.opacity);var t=e.h*gf;return new ep(e.l,Math.cos(t)*e.c,Math.sin(t)*e.c,e.opacity)}sd(op,function(e,t,n,r){return arguments.length===1?ap(e):new op(e,t,n,r??1)},cd(ld,{brighter(e){return new op(this.h,this.c,this.l+vf*(e??1),this.opacity)},darker(e){return new op(this.h,this.c,this.l-vf*(e??1),this.opacity)},rgb(){return sp(this).rgb()}}));var cp=-.14861,lp=1.78277,up=-.29227,U=-.90649,W=1.97294,dp=W*U,fp=W*lp,pp=lp*up-U*cp;function mp(e){if(e instanceof gp)return new gp(e.h,e.s,e.l,e.opacity);e instanceof rf||(e=tf(e));var t=e.r/255,n=e.g/255,r=e.b/255,i=(pp*r+dp*t-fp*n)/(pp+dp-fp),a=r-i,o=(W*(n-i)-up*a)/U,s=Math.sqrt(o*o+a*a)/(W*i*(1-i)),c=s?Math.atan2(o,a)*_f-120:NaN;return new gp(c<0?c+360:c,s,i,e.opacity)}function hp(e,t,n,r){return arguments.length===1?mp(e):new gp(e,t,n,r??1)}function gp(e,t,n,r){this.h=+e,this.s=+t,this.l=+n,this.opacity=+r}sd(gp,hp,cd(ld,{brighter(e){return e=e==null?dd:dd**+e,new gp(this.h,this.s,this.l*e,this.opacity)},darker(e){return e=e==null?ud:ud**+e,new gp(this.h,this.s,this.l*e,this.opacity)},rgb(){var e=isNaN(this.h)?0:(this.h+120)*gf,t=+this.l,n=isNaN(this.s)?0:this.s*t*(1-t),r=Math.cos(e),i=Math.sin(e);return new rf(255*(t+n*(cp*r+lp*i)),255*(t+n*(up*r+U*i)),255*(t+W*r*n),this.opacity)}}));var _p=e=>()=>e;function vp(e,t){return function(n){return e+n*t}}function yp(e){return(e=+e)==1?bp:function(t,n){return n-t?function(e,t,n){return e**=+n,t=t**+n-e,n=1/n,function(r){return(e+r*t)**+n}}(t,n,e):_p(isNaN(t)?n:t)}}function bp(e,t){var n=t-e;return n?vp(e,n):_p(isNaN(e)?t:e)}var xp=(function e(t){var n=yp(t);function r(e,t){var r=n((e=nf(e)).r,(t=nf(t)).r),i=n(e.g,t.g),a=n(e.b,t.b),o=bp(e.opacity,t.opacity);return function(t){return e.r=r(t),e.g=i(t),e.b=a(t),e.opacity=o(t),e+``}}return r.gamma=e,r})(1);function Sp(e,t){t||=[];var n=e?Math.min(t.length,e.length):0,r=t.slice(),i;return function(a){for(i=0;i<n;++i)r[i]=e[i]*(1-a)+t[i]*a;return r}}function Cp(e,t){for(var n=t?t.length:0,r=e?Math.min(n,e.length):0,i=Array(r),a=Array(n),o=0;o<r;++o)i[o]=rm(e[o],t[o]);for(;o<n;++o)a[o]=t[o];return function(e){for(o=0;o<r;++o)a[o]=i[o](e);return a}}function wp(e,t){var n=new Date;return e=+e,t=+t,function(r){return n.setTime(e*(1-r)+t*r),n}}function Tp(e,t){return e=+e,t=+t,function(n){return e*(1-n)+t*n}}function Ep(e,t){var n={},r={},i;for(i in typeof e==`object`&&e||(e={}),typeof t==`object`&&t||(t={}),t)i in e?n[i]=rm(e[i],t[i]):r[i]=t[i];return function(e){for(i in n)r[i]=n[i](e);return r}}var em=/[-+]?(?:\d+\.?\d*|\.?\d+)(?:[eE][-+]?\d+)?/g,tm=new RegExp(em.source,`g`);function nm(e,t){var n=em.lastIndex=tm.lastIndex=0,r,i,a,o=-1,s=[],c=[];for(e+=``,t+=``;(r=em.exec(e))&&(i=tm.exec(t));)(a=i.index)>n&&(a=t.slice(n,a),s[o]?s[o]+=a:s[++o]=a),(r=r[0])===(i=i[0])?s[o]?s[o]+=i:s[++o]=i:(s[++o]=null,c.push({i:o,x:Tp(r,i)})),n=tm.lastIndex;return n<t.length&&(a=t.slice(n),s[o]?s[o]+=a:s[++o]=a),s.length<2?c[0]?function(e){return function(t){return e(t)+``}}(c[0].x):function(e){return function(){return e}}(t):(t=c.length,function(e){for(var n=0,r;n<t;++n)s[(r=c[n]).i]=r.x(e);return s.join(``)})}function rm(e,t){var n,r=typeof t,i;return t==null||r===`boolean`?_p(t):(r===`number`?Tp:r===`string`?(i=Td(t))?(t=i,xp):nm:t instanceof Td?xp:t instanceof Date?wp:(n=t,ArrayBuffer.isView(n)&&!(n instanceof DataView)?Sp:Array.isArray(t)?Cp:typeof t.valueOf!=`function`&&typeof t.toString!=`function`||isNaN(t)?Ep:Tp))(e,t)}var im=180/Math.PI,am={translateX:0,translateY:0,rotate:0,skewX:0,scaleX:1,scaleY:1};function om(e,t,n,r,i,a){var o,s,c;return(o=Math.sqrt(e*e+t*t))&&(e/=o,t/=o),(c=e*n+t*r)&&(n-=e*c,r-=t*c),(s=Math.sqrt(n*n+r*r))&&(n/=s,r/=s,c/=s),e*r<t*n&&(e=-e,t=-t,c=-c,o=-o),{translateX:i,translateY:a,rotate:Math.atan2(t,e)*im,skewX:Math.atan(c)*im,scaleX:o,scaleY:s}}var sm;function cm(e,t,n,r){function i(e){return e.length?e.pop()+` `:``}function a(e,r,i,a,o,s){if(e!==i||r!==a){var c=o.push(`translate(`,null,t,null,n);s.push({i:c-4,x:Tp(e,i)},{i:c-2,x:Tp(r,a)})}else(i||a)&&o.push(`translate(`+i+t+a+n)}function o(e,t,n,a){e===t?t&&n.push(i(n)+`rotate(`+t+r):(e-t>180?t+=360:t-e>180&&(e+=360),a.push({i:n.push(i(n)+`rotate(`,null,r)-2,x:Tp(e,t)}))}function s(e,t,n,a){e===t?t&&n.push(i(n)+`skewX(`+t+r):a.push({i:n.push(i(n)+`skewX(`,null,r)-2,x:Tp(e,t)})}function c(e,t,n,r,a,o){if(e!==n||t!==r){var s=a.push(i(a)+`scale(`,null,`,`,null,`)`);o.push({i:s-4,x:Tp(e,n)},{i:s-2,x:Tp(t,r)})}else(n!==1||r!==1)&&a.push(i(a)+`scale(`+n+`,`+r+`)`)}return function(t,n){var r=[],i=[];return t=e(t),n=e(n),a(t.translateX,t.translateY,n.translateX,n.translateY,r,i),o(t.rotate,n.rotate,r,i),s(t.skewX,n.skewX,r,i),c(t.scaleX,t.scaleY,n.scaleX,n.scaleY,r,i),t=n=null,function(e){for(var t=-1,n=i.length,a;++t<n;)r[(a=i[t]).i]=a.x(e);return r.join(``)}}}var lm=cm(function(e){let t=new(typeof DOMMatrix==`function`?DOMMatrix:WebKitCSSMatrix)(e+``);return t.isIdentity?am:om(t.a,t.b,t.c,t.d,t.e,t.f)},`px, `,`px)`,`deg)`),um=cm(function(e){return e==null||((sm||=document.createElementNS(`http://www.w3.org/2000/svg`,`g`)).setAttribute(`transform`,e),!(e=sm.transform.baseVal.consolidate()))?am:(e=e.matrix,om(e.a,e.b,e.c,e.d,e.e,e.f))},`, `,`)`,`)`),dm=1e-12;function fm(e){return((e=Math.exp(e))+1/e)/2}var pm=(function e(t,n,r){function i(e,i){var a=e[0],o=e[1],s=e[2],c=i[0],l=i[1],u=i[2],d=c-a,f=l-o,p=d*d+f*f,m,h;if(p<dm)h=Math.log(u/s)/t,m=function(e){return[a+e*d,o+e*f,s*Math.exp(t*e*h)]};else{var g=Math.sqrt(p),_=(u*u-s*s+r*p)/(2*s*n*g),v=(u*u-s*s-r*p)/(2*u*n*g),y=Math.log(Math.sqrt(_*_+1)-_);h=(Math.log(Math.sqrt(v*v+1)-v)-y)/t,m=function(e){var r=e*h,i=fm(y),c=s/(n*g)*(i*function(e){return((e=Math.exp(2*e))-1)/(e+1)}(t*r+y)-function(e){return((e=Math.exp(e))-1/e)/2}(y));return[a+c*d,o+c*f,s*i/fm(t*r+y)]}}return m.duration=Math.abs(h)*1e3*t/Math.SQRT2,m}return i.rho=function(t){var n=Math.max(.001,+t),r=n*n;return e(n,r,r*r)},i})(Math.SQRT2,2,4);function mm(e){return(function t(n){n=+n;function r(t,r){var i=e((t=hp(t)).h,(r=hp(r)).h),a=bp(t.s,r.s),o=bp(t.l,r.l),s=bp(t.opacity,r.opacity);return function(e){return t.h=i(e),t.s=a(e),t.l=o(e**+n),t.opacity=s(e),t+``}}return r.gamma=t,r})(1)}mm(function(e,t){var n=t-e;return n?vp(e,n>180||n<-180?n-360*Math.round(n/360):n):_p(isNaN(e)?t:e)}),mm(bp);var hm=0,gm=0,_m=0,vm=1e3,ym,bm,xm=0,Sm=0,Cm=0,wm=typeof performance==`object`&&performance.now?performance:Date,Tm=typeof window==`object`&&window.requestAnimationFrame?window.requestAnimationFrame.bind(window):function(e){setTimeout(e,17)};function Em(){return Sm||=(Tm(eh),wm.now()+Cm)}function eh(){Sm=0}function th(){this._call=this._time=this._next=null}th.prototype=nh.prototype={constructor:th,restart:function(e,t,n){if(typeof e!=`function`)throw TypeError(`callback is not a function`);n=(n==null?Em():+n)+(t==null?0:+t),!this._next&&bm!==this&&(bm?bm._next=this:ym=this,bm=this),this._call=e,this._time=n,sh()},stop:function(){this._call&&(this._call=null,this._time=1/0,sh())}};function nh(e,t,n){var r=new th;return r.restart(e,t,n),r}function rh(){Em(),++hm;for(var e=ym,t;e;)(t=Sm-e._time)>=0&&e._call.call(void 0,t),e=e._next;--hm}function ih(){Sm=(xm=wm.now())+Cm,hm=gm=0;try{rh()}finally{hm=0,oh(),Sm=0}}function ah(){var e=wm.now(),t=e-xm;t>vm&&(Cm-=t,xm=e)}function oh(){for(var e,t=ym,n,r=1/0;t;)t._call?(r>t._time&&(r=t._time),e=t,t=t._next):(n=t._next,t._next=null,t=e?e._next=n:ym=n);bm=e,sh(r)}function sh(e){hm||(gm&&=clearTimeout(gm),e-Sm>24?(e<1/0&&(gm=setTimeout(ih,Math.ceil(e-wm.now()-Cm)+1)),_m&&=clearInterval(_m)):(_m||=(xm=wm.now(),setInterval(ah,vm)),hm=1,Tm(ih)))}function ch(e,t,n){var r=new th;return t=t==null?0:+t,r.restart(n=>{r.stop(),e(n+t)},t,n),r}(function e(t){t=+t;function n(e){return e**+t}return n.exponent=e,n})(3),(function e(t){t=+t;function n(e){return 1-(1-e)**t}return n.exponent=e,n})(3),(function e(t){t=+t;function n(e){return((e*=2)<=1?e**+t:2-(2-e)**t)/2}return n.exponent=e,n})(3);function lh(e){return(2**(-10*e)-.0009765625)*1.0009775171065494}var uh=4/11;1/uh/uh;var dh=1.70158;(function e(t){t=+t;function n(e){return(e=+e)*e*(t*(e-1)+e)}return n.overshoot=e,n})(dh),(function e(t){t=+t;function n(e){return--e*e*((e+1)*t+e)+1}return n.overshoot=e,n})(dh),(function e(t){t=+t;function n(e){return((e*=2)<1?e*e*((t+1)*e-t):(e-=2)*e*((t+1)*e+t)+2)/2}return n.overshoot=e,n})(dh);var fh=2*Math.PI,ph=.3;(function e(t,n){var r=Math.asin(1/(t=Math.max(1,t)))*(n/=fh);function i(e){return t*lh(- --e)*Math.sin((r-e)/n)}return i.amplitude=function(t){return e(t,n*fh)},i.period=function(n){return e(t,n)},i})(1,ph),(function e(t,n){var r=Math.asin(1/(t=Math.max(1,t)))*(n/=fh);function i(e){return 1-t*lh(e=+e)*Math.sin((e+r)/n)}return i.amplitude=function(t){return e(t,n*fh)},i.period=function(n){return e(t,n)},i})(1,ph),(function e(t,n){var r=Math.asin(1/(t=Math.max(1,t)))*(n/=fh);function i(e){return((e=e*2-1)<0?t*lh(-e)*Math.sin((r-e)/n):2-t*lh(e)*Math.sin((r+e)/n))/2}return i.amplitude=function(t){return e(t,n*fh)},i.period=function(n){return e(t,n)},i})(1,ph);var mh=tc(`start`,`end`,`cancel`,`interrupt`),hh=[],gh=0,_h=1,vh=2,yh=3,bh=4,xh=5,Sh=6;function Ch(e,t,n,r,i,a){var o=e.__transition;if(!o)e.__transition={};else if(n in o)return;eg(e,n,{name:t,index:r,group:i,on:mh,tween:hh,time:a.time,delay:a.delay,duration:a.duration,ease:a.ease,timer:null,state:gh})}function wh(e,t){var n=Eh(e,t);if(n.state>gh)throw Error(`too late; already scheduled`);return n}function Th(e,t){var n=Eh(e,t);if(n.state>yh)throw Error(`too late; already running`);return n}function Eh(e,t){var n=e.__transition;if(!n||!(n=n[t]))throw Error(`transition not found`);return n}function eg(e,t,n){var r=e.__transition,i;r[t]=n,n.timer=nh(function(e){n.state=_h,n.timer.restart(a,n.delay,n.time),n.delay<=e&&a(e-n.delay)},0,n.time);function a(c){var l,u,d,f;if(n.state!==_h)return s();for(l in r)if((f=r[l]).name===n.name){if(f.state===yh)return ch(a);f.state===bh?(f.state=Sh,f.timer.stop(),f.on.call(`interrupt`,e,e.__data__,f.index,f.group),delete r[l]):+l<t&&(f.state=Sh,f.timer.stop(),f.on.call(`cancel`,e,e.__data__,f.index,f.group),delete r[l])}if(ch(function(){n.state===yh&&(n.state=bh,n.timer.restart(o,n.delay,n.time),o(c))}),n.state=vh,n.on.call(`start`,e,e.__data__,n.index,n.group),n.state===vh){for(n.state=yh,i=Array(d=n.tween.length),l=0,u=-1;l<d;++l)(f=n.tween[l].value.call(e,e.__data__,n.index,n.group))&&(i[++u]=f);i.length=u+1}}function o(t){for(var r=t<n.duration?n.ease.call(null,t/n.duration):(n.timer.restart(s),n.state=xh,1),a=-1,o=i.length;++a<o;)i[a].call(e,r);n.state===xh&&(n.on.call(`end`,e,e.__data__,n.index,n.group),s())}function s(){for(var i in n.state=Sh,n.timer.stop(),delete r[t],r)return;delete e.__transition}}function tg(e,t){var n=e.__transition,r,i,a=!0,o;if(n){for(o in t=t==null?null:t+``,n)(r=n[o]).name===t?(i=r.state>vh&&r.state<xh,r.state=Sh,r.timer.stop(),r.on.call(i?`interrupt`:`cancel`,e,e.__data__,r.index,r.group),delete n[o]):a=!1;a&&delete e.__transition}}function ng(e,t){var n,r;return function(){var i=Th(this,e),a=i.tween;if(a!==n){r=n=a;for(var o=0,s=r.length;o<s;++o)if(r[o].name===t){(r=r.slice()).splice(o,1);break}}i.tween=r}}function rg(e,t,n){var r,i;if(typeof n!=`function`)throw Error();return function(){var a=Th(this,e),o=a.tween;if(o!==r){i=(r=o).slice();for(var s={name:t,value:n},c=0,l=i.length;c<l;++c)if(i[c].name===t){i[c]=s;break}c===l&&i.push(s)}a.tween=i}}function ig(e,t,n){var r=e._id;return e.each(function(){var e=Th(this,r);(e.value||={})[t]=n.apply(this,arguments)}),function(e){return Eh(e,r).value[t]}}function ag(e,t){var n;return(typeof t==`number`?Tp:t instanceof Td?xp:(n=Td(t))?(t=n,xp):nm)(e,t)}function og(e){return function(){this.removeAttribute(e)}}function sg(e){return function(){this.removeAttributeNS(e.space,e.local)}}function cg(e,t,n){var r,i=n+``,a;return function(){var o=this.getAttribute(e);return o===i?null:o===r?a:a=t(r=o,n)}}function lg(e,t,n){var r,i=n+``,a;return function(){var o=this.getAttributeNS(e.space,e.local);return o===i?null:o===r?a:a=t(r=o,n)}}function ug(e,t,n){var r,i,a;return function(){var o,s=n(this),c;return s==null?void this.removeAttribute(e):(o=this.getAttribute(e),c=s+``,o===c?null:o===r&&c===i?a:(i=c,a=t(r=o,s)))}}function dg(e,t,n){var r,i,a;return function(){var o,s=n(this),c;return s==null?void this.removeAttributeNS(e.space,e.local):(o=this.getAttributeNS(e.space,e.local),c=s+``,o===c?null:o===r&&c===i?a:(i=c,a=t(r=o,s)))}}function fg(e,t){var n,r;function i(){var i=t.apply(this,arguments);return i!==r&&(n=(r=i)&&function(e,t){return function(n){this.setAttributeNS(e.space,e.local,t.call(this,n))}}(e,i)),n}return i._value=t,i}function pg(e,t){var n,r;function i(){var i=t.apply(this,arguments);return i!==r&&(n=(r=i)&&function(e,t){return function(n){this.setAttribute(e,t.call(this,n))}}(e,i)),n}return i._value=t,i}function mg(e,t){return function(){wh(this,e).delay=+t.apply(this,arguments)}}function hg(e,t){return t=+t,function(){wh(this,e).delay=t}}function gg(e,t){return function(){Th(this,e).duration=+t.apply(this,arguments)}}function _g(e,t){return t=+t,function(){Th(this,e).duration=t}}function vg(e,t){if(typeof t!=`function`)throw Error();return function(){Th(this,e).ease=t}}function yg(e,t){return function(){var n=t.apply(this,arguments);if(typeof n!=`function`)throw Error();Th(this,e).ease=n}}function bg(e,t,n){var r,i,a=(t+``).trim().split(/^|\s+/).every(function(e){var t=e.indexOf(`.`);return t>=0&&(e=e.slice(0,t)),!e||e===`start`})?wh:Th;return function(){var o=a(this,e),s=o.on;s!==r&&(i=(r=s).copy()).on(t,n),o.on=i}}function xg(e){return function(){var t=this.parentNode;for(var n in this.__transition)if(+n!==e)return;t&&t.removeChild(this)}}var Sg=hu.prototype.constructor;function Cg(e,t){var n,r,i;return function(){var a=fl(this,e),o=(this.style.removeProperty(e),fl(this,e));return a===o?null:a===n&&o===r?i:i=t(n=a,r=o)}}function wg(e){return function(){this.style.removeProperty(e)}}function Tg(e,t,n){var r,i=n+``,a;return function(){var o=fl(this,e);return o===i?null:o===r?a:a=t(r=o,n)}}function Eg(e,t,n){var r,i,a;return function(){var o=fl(this,e),s=n(this),c=s+``;return s??(c=s=(this.style.removeProperty(e),fl(this,e))),o===c?null:o===r&&c===i?a:(i=c,a=t(r=o,s))}}function e_(e,t){var n,r,i,a=`style.`+t,o=`end.`+a,s;return function(){var c=Th(this,e),l=c.on,u=c.value[a]==null?s||=wg(t):void 0;(l!==n||i!==u)&&(r=(n=l).copy()).on(o,i=u),c.on=r}}function t_(e,t,n){var r,i;function a(){var a=t.apply(this,arguments);return a!==i&&(r=(i=a)&&function(e,t,n){return function(r){this.style.setProperty(e,t.call(this,r),n)}}(e,a,n)),r}return a._value=t,a}function n_(e){var t,n;function r(){var r=e.apply(this,arguments);return r!==n&&(t=(n=r)&&function(e){return function(t){this.textContent=e.call(this,t)}}(r)),t}return r._value=e,r}var r_=0;function i_(e,t,n,r){this._groups=e,this._parents=t,this._name=n,this._id=r}function a_(){return++r_}var o_=hu.prototype;i_.prototype={constructor:i_,select:function(e){var t=this._name,n=this._id;typeof e!=`function`&&(e=pc(e));for(var r=this._groups,i=r.length,a=Array(i),o=0;o<i;++o)for(var s=r[o],c=s.length,l=a[o]=Array(c),u,d,f=0;f<c;++f)(u=s[f])&&(d=e.call(u,u.__data__,f,s))&&(`__data__`in u&&(d.__data__=u.__data__),l[f]=d,Ch(l[f],t,n,f,l,Eh(u,n)));return new i_(a,this._parents,t,n)},selectAll:function(e){var t=this._name,n=this._id;typeof e!=`function`&&(e=hc(e));for(var r=this._groups,i=r.length,a=[],o=[],s=0;s<i;++s)for(var c=r[s],l=c.length,u,d=0;d<l;++d)if(u=c[d]){for(var f=e.call(u,u.__data__,d,c),p,m=Eh(u,n),h=0,g=f.length;h<g;++h)(p=f[h])&&Ch(p,t,n,h,f,m);a.push(f),o.push(u)}return new i_(a,o,t,n)},selectChild:o_.selectChild,selectChildren:o_.selectChildren,filter:function(e){typeof e!=`function`&&(e=gc(e));for(var t=this._groups,n=t.length,r=Array(n),i=0;i<n;++i)for(var a=t[i],o=a.length,s=r[i]=[],c,l=0;l<o;++l)(c=a[l])&&e.call(c,c.__data__,l,a)&&s.push(c);return new i_(r,this._parents,this._name,this._id)},merge:function(e){if(e._id!==this._id)throw Error();for(var t=this._groups,n=e._groups,r=t.length,i=n.length,a=Math.min(r,i),o=Array(r),s=0;s<a;++s)for(var c=t[s],l=n[s],u=c.length,d=o[s]=Array(u),f,p=0;p<u;++p)(f=c[p]||l[p])&&(d[p]=f);for(;s<r;++s)o[s]=t[s];return new i_(o,this._parents,this._name,this._id)},selection:function(){return new Sg(this._groups,this._parents)},transition:function(){for(var e=this._name,t=this._id,n=a_(),r=this._groups,i=r.length,a=0;a<i;++a)for(var o=r[a],s=o.length,c,l=0;l<s;++l)if(c=o[l]){var u=Eh(c,t);Ch(c,e,n,l,o,{time:u.time+u.delay+u.duration,delay:0,duration:u.duration,ease:u.ease})}return new i_(r,this._parents,e,n)},call:o_.call,nodes:o_.nodes,node:o_.node,size:o_.size,empty:o_.empty,each:o_.each,on:function(e,t){var n=this._id;return arguments.length<2?Eh(this.node(),n).on.on(e):this.each(bg(n,e,t))},attr:function(e,t){var n=cc(e),r=n===`transform`?um:ag;return this.attrTween(e,typeof t==`function`?(n.local?dg:ug)(n,r,ig(this,`attr.`+e,t)):t==null?(n.local?sg:og)(n):(n.local?lg:cg)(n,r,t))},attrTween:function(e,t){var n=`attr.`+e;if(arguments.length<2)return(n=this.tween(n))&&n._value;if(t==null)return this.tween(n,null);if(typeof t!=`function`)throw Error();var r=cc(e);return this.tween(n,(r.local?fg:pg)(r,t))},style:function(e,t,n){var r=(e+=``)==`transform`?lm:ag;return t==null?this.styleTween(e,Cg(e,r)).on(`end.style.`+e,wg(e)):typeof t==`function`?this.styleTween(e,Eg(e,r,ig(this,`style.`+e,t))).each(e_(this._id,e)):this.styleTween(e,Tg(e,r,t),n).on(`end.style.`+e,null)},styleTween:function(e,t,n){var r=`style.`+(e+=``);if(arguments.length<2)return(r=this.tween(r))&&r._value;if(t==null)return this.tween(r,null);if(typeof t!=`function`)throw Error();return this.tween(r,t_(e,t,n??``))},text:function(e){return this.tween(`text`,typeof e==`function`?function(e){return function(){var t=e(this);this.textContent=t??``}}(ig(this,`text`,e)):function(e){return function(){this.textContent=e}}(e==null?``:e+``))},textTween:function(e){var t=`text`;if(arguments.length<1)return(t=this.tween(t))&&t._value;if(e==null)return this.tween(t,null);if(typeof e!=`function`)throw Error();return this.tween(t,n_(e))},remove:function(){return this.on(`end.remove`,xg(this._id))},tween:function(e,t){var n=this._id;if(e+=``,arguments.length<2){for(var r=Eh(this.node(),n).tween,i=0,a=r.length,o;i<a;++i)if((o=r[i]).name===e)return o.value;return null}return this.each((t==null?ng:rg)(n,e,t))},delay:function(e){var t=this._id;return arguments.length?this.each((typeof e==`function`?mg:hg)(t,e)):Eh(this.node(),t).delay},duration:function(e){var t=this._id;return arguments.length?this.each((typeof e==`function`?gg:_g)(t,e)):Eh(this.node(),t).duration},ease:function(e){var t=this._id;return arguments.length?this.each(vg(t,e)):Eh(this.node(),t).ease},easeVarying:function(e){if(typeof e!=`function`)throw Error();return this.each(yg(this._id,e))},end:function(){var e,t,n=this,r=n._id,i=n.size();return new Promise(function(a,o){var s={value:o},c={value:function(){--i===0&&a()}};n.each(function(){var n=Th(this,r),i=n.on;i!==e&&((t=(e=i).copy())._.cancel.push(s),t._.interrupt.push(s),t._.end.push(c)),n.on=t}),i===0&&a()})},[Symbol.iterator]:o_[Symbol.iterator]};var s_={time:null,delay:0,duration:250,ease:function(e){return((e*=2)<=1?e*e*e:(e-=2)*e*e+2)/2}};function c_(e,t){for(var n;!(n=e.__transition)||!(n=n[t]);)if(!(e=e.parentNode))throw Error(`transition ${t} not found`);return n}hu.prototype.interrupt=function(e){return this.each(function(){tg(this,e)})},hu.prototype.transition=function(e){var t,n;e instanceof i_?(t=e._id,e=e._name):(t=a_(),(n=s_).time=Em(),e=e==null?null:e+``);for(var r=this._groups,i=r.length,a=0;a<i;++a)for(var o=r[a],s=o.length,c,l=0;l<s;++l)(c=o[l])&&Ch(c,e,t,l,o,n||c_(c,t));return new i_(r,this._parents,e,t)};var l_=e=>()=>e;function u_(e,{sourceEvent:t,target:n,transform:r,dispatch:i}){Object.defineProperties(this,{type:{value:e,enumerable:!0,configurable:!0},sourceEvent:{value:t,enumerable:!0,configurable:!0},target:{value:n,enumerable:!0,configurable:!0},transform:{value:r,enumerable:!0,configurable:!0},_:{value:i}})}function d_(e,t,n){this.k=e,this.x=t,this.y=n}d_.prototype={constructor:d_,scale:function(e){return e===1?this:new d_(this.k*e,this.x,this.y)},translate:function(e,t){return e===0&t===0?this:new d_(this.k,this.x+this.k*e,this.y+this.k*t)},apply:function(e){return[e[0]*this.k+this.x,e[1]*this.k+this.y]},applyX:function(e){return e*this.k+this.x},applyY:function(e){return e*this.k+this.y},invert:function(e){return[(e[0]-this.x)/this.k,(e[1]-this.y)/this.k]},invertX:function(e){return(e-this.x)/this.k},invertY:function(e){return(e-this.y)/this.k},rescaleX:function(e){return e.copy().domain(e.range().map(this.invertX,this).map(e.invert,e))},rescaleY:function(e){return e.copy().domain(e.range().map(this.invertY,this).map(e.invert,e))},toString:function(){return`translate(`+this.x+`,`+this.y+`) scale(`+this.k+`)`}};var f_=new d_(1,0,0);p_.prototype=d_.prototype;function p_(e){for(;!e.__zoom;)if(!(e=e.parentNode))return f_;return e.__zoom}function m_(e){e.stopImmediatePropagation()}function h_(e){e.preventDefault(),e.stopImmediatePropagation()}function g_(e){return(!e.ctrlKey||e.type===`wheel`)&&!e.button}function __(){var e=this;return e instanceof SVGElement?(e=e.ownerSVGElement||e).hasAttribute(`viewBox`)?(e=e.viewBox.baseVal,[[e.x,e.y],[e.x+e.width,e.y+e.height]]):[[0,0],[e.width.baseVal.value,e.height.baseVal.value]]:[[0,0],[e.clientWidth,e.clientHeight]]}function v_(){return this.__zoom||f_}function y_(e){return-e.deltaY*(e.deltaMode===1?.05:e.deltaMode?1:.002)*(e.ctrlKey?10:1)}function b_(){return navigator.maxTouchPoints||`ontouchstart`in this}function x_(e,t,n){var r=e.invertX(t[0][0])-n[0][0],i=e.invertX(t[1][0])-n[1][0],a=e.invertY(t[0][1])-n[0][1],o=e.invertY(t[1][1])-n[1][1];return e.translate(i>r?(r+i)/2:Math.min(0,r)||Math.max(0,i),o>a?(a+o)/2:Math.min(0,a)||Math.max(0,o))}function S_(){var e=g_,t=__,n=x_,r=y_,i=b_,a=[0,1/0],o=[[-1/0,-1/0],[1/0,1/0]],s=250,c=pm,l=tc(`start`,`zoom`,`end`),u,d,f,p=500,m=150,h=0,g=10;function _(e){e.property(`__zoom`,v_).on(`wheel.zoom`,w,{passive:!1}).on(`mousedown.zoom`,T).on(`dblclick.zoom`,E).filter(i).on(`touchstart.zoom`,D).on(`touchmove.zoom`,O).on(`touchend.zoom touchcancel.zoom`,k).style(`-webkit-tap-highlight-color`,`rgba(0,0,0,0)`)}_.transform=function(e,t,n,r){var i=e.selection?e.selection():e;i.property(`__zoom`,v_),e===i?i.interrupt().each(function(){S(this,arguments).event(r).start().zoom(null,typeof t==`function`?t.apply(this,arguments):t).end()}):x(e,t,n,r)},_.scaleBy=function(e,t,n,r){_.scaleTo(e,function(){return this.__zoom.k*(typeof t==`function`?t.apply(this,arguments):t)},n,r)},_.scaleTo=function(e,r,i,a){_.transform(e,function(){var e=t.apply(this,arguments),a=this.__zoom,s=i==null?b(e):typeof i==`function`?i.apply(this,arguments):i,c=a.invert(s),l=typeof r==`function`?r.apply(this,arguments):r;return n(y(v(a,l),s,c),e,o)},i,a)},_.translateBy=function(e,r,i,a){_.transform(e,function(){return n(this.__zoom.translate(typeof r==`function`?r.apply(this,arguments):r,typeof i==`function`?i.apply(this,arguments):i),t.apply(this,arguments),o)},null,a)},_.translateTo=function(e,r,i,a,s){_.transform(e,function(){var e=t.apply(this,arguments),s=this.__zoom,c=a==null?b(e):typeof a==`function`?a.apply(this,arguments):a;return n(f_.translate(c[0],c[1]).scale(s.k).translate(typeof r==`function`?-r.apply(this,arguments):-r,typeof i==`function`?-i.apply(this,arguments):-i),e,o)},a,s)};function v(e,t){return(t=Math.max(a[0],Math.min(a[1],t)))===e.k?e:new d_(t,e.x,e.y)}function y(e,t,n){var r=t[0]-n[0]*e.k,i=t[1]-n[1]*e.k;return r===e.x&&i===e.y?e:new d_(e.k,r,i)}function b(e){return[(+e[0][0]+ +e[1][0])/2,(+e[0][1]+ +e[1][1])/2]}function x(e,n,r,i){e.on(`start.zoom`,function(){S(this,arguments).event(i).start()}).on(`interrupt.zoom end.zoom`,function(){S(this,arguments).event(i).end()}).tween(`zoom`,function(){var e=this,a=arguments,o=S(e,a).event(i),s=t.apply(e,a),l=r==null?b(s):typeof r==`function`?r.apply(e,a):r,u=Math.max(s[1][0]-s[0][0],s[1][1]-s[0][1]),d=e.__zoom,f=typeof n==`function`?n.apply(e,a):n,p=c(d.invert(l).concat(u/d.k),f.invert(l).concat(u/f.k));return function(e){if(e===1)e=f;else{var t=p(e),n=u/t[2];e=new d_(n,l[0]-t[0]*n,l[1]-t[1]*n)}o.zoom(null,e)}})}function S(e,t,n){return!n&&e.__zooming||new C(e,t)}function C(e,n){this.that=e,this.args=n,this.active=0,this.sourceEvent=null,this.extent=t.apply(e,n),this.taps=0}C.prototype={event:function(e){return e&&(this.sourceEvent=e),this},start:function(){return++this.active===1&&(this.that.__zooming=this,this.emit(`start`)),this},zoom:function(e,t){return this.mouse&&e!==`mouse`&&(this.mouse[1]=t.invert(this.mouse[0])),this.touch0&&e!==`touch`&&(this.touch0[1]=t.invert(this.touch0[0])),this.touch1&&e!==`touch`&&(this.touch1[1]=t.invert(this.touch1[0])),this.that.__zoom=t,this.emit(`zoom`),this},end:function(){return--this.active===0&&(delete this.that.__zooming,this.emit(`end`)),this},emit:function(e){var t=gu(this.that).datum();l.call(e,this.that,new u_(e,{sourceEvent:this.sourceEvent,target:_,transform:this.that.__zoom,dispatch:l}),t)}};function w(t,...i){if(e.apply(this,arguments)){var s=S(this,i).event(t),c=this.__zoom,l=Math.max(a[0],Math.min(a[1],c.k*2**r.apply(this,arguments))),u=bu(t);if(s.wheel)(s.mouse[0][0]!==u[0]||s.mouse[0][1]!==u[1])&&(s.mouse[1]=c.invert(s.mouse[0]=u)),clearTimeout(s.wheel);else if(c.k===l)return;else s.mouse=[u,c.invert(u)],tg(this),s.start();h_(t),s.wheel=setTimeout(function(){s.wheel=null,s.end()},m),s.zoom(`mouse`,n(y(v(c,l),s.mouse[0],s.mouse[1]),s.extent,o))}}function T(t,...r){if(!f&&e.apply(this,arguments)){var i=t.currentTarget,a=S(this,r,!0).event(t),s=gu(t.view).on(`mousemove.zoom`,function(e){if(h_(e),!a.moved){var t=e.clientX-l,r=e.clientY-u;a.moved=t*t+r*r>h}a.event(e).zoom(`mouse`,n(y(a.that.__zoom,a.mouse[0]=bu(e,i),a.mouse[1]),a.extent,o))},!0).on(`mouseup.zoom`,function(e){s.on(`mousemove.zoom mouseup.zoom`,null),Eu(e.view,a.moved),h_(e),a.event(e).end()},!0),c=bu(t,i),l=t.clientX,u=t.clientY;Tu(t.view),m_(t),a.mouse=[c,this.__zoom.invert(c)],tg(this),a.start()}}function E(r,...i){if(e.apply(this,arguments)){var a=this.__zoom,c=bu(r.changedTouches?r.changedTouches[0]:r,this),l=a.invert(c),u=a.k*(r.shiftKey?.5:2),d=n(y(v(a,u),c,l),t.apply(this,i),o);h_(r),s>0?gu(this).transition().duration(s).call(x,d,c,r):gu(this).call(_.transform,d,c,r)}}function D(t,...n){if(e.apply(this,arguments)){var r=t.touches,i=r.length,a=S(this,n,t.changedTouches.length===i).event(t),o,s,c,l;for(m_(t),s=0;s<i;++s)c=r[s],l=bu(c,this),l=[l,this.__zoom.invert(l),c.identifier],a.touch0?!a.touch1&&a.touch0[2]!==l[2]&&(a.touch1=l,a.taps=0):(a.touch0=l,o=!0,a.taps=1+!!u);u&&=clearTimeout(u),o&&(a.taps<2&&(d=l[0],u=setTimeout(function(){u=null},p)),tg(this),a.start())}}function O(e,...t){if(this.__zooming){var r=S(this,t).event(e),i=e.changedTouches,a=i.length,s,c,l,u;for(h_(e),s=0;s<a;++s)c=i[s],l=bu(c,this),r.touch0&&r.touch0[2]===c.identifier?r.touch0[0]=l:r.touch1&&r.touch1[2]===c.identifier&&(r.touch1[0]=l);if(c=r.that.__zoom,r.touch1){var d=r.touch0[0],f=r.touch0[1],p=r.touch1[0],m=r.touch1[1],h=(h=p[0]-d[0])*h+(h=p[1]-d[1])*h,g=(g=m[0]-f[0])*g+(g=m[1]-f[1])*g;c=v(c,Math.sqrt(h/g)),l=[(d[0]+p[0])/2,(d[1]+p[1])/2],u=[(f[0]+m[0])/2,(f[1]+m[1])/2]}else if(r.touch0)l=r.touch0[0],u=r.touch0[1];else return;r.zoom(`touch`,n(y(c,l,u),r.extent,o))}}function k(e,...t){if(this.__zooming){var n=S(this,t).event(e),r=e.changedTouches,i=r.length,a,o;for(m_(e),f&&clearTimeout(f),f=setTimeout(function(){f=null},p),a=0;a<i;++a)o=r[a],n.touch0&&n.touch0[2]===o.identifier?delete n.touch0:n.touch1&&n.touch1[2]===o.identifier&&delete n.touch1;if(n.touch1&&!n.touch0&&(n.touch0=n.touch1,delete n.touch1),n.touch0)n.touch0[1]=this.__zoom.invert(n.touch0[0]);else if(n.end(),n.taps===2&&(o=bu(o,this),Math.hypot(d[0]-o[0],d[1]-o[1])<g)){var s=gu(this).on(`dblclick.zoom`);s&&s.apply(this,arguments)}}}return _.wheelDelta=function(e){return arguments.length?(r=typeof e==`function`?e:l_(+e),_):r},_.filter=function(t){return arguments.length?(e=typeof t==`function`?t:l_(!!t),_):e},_.touchable=function(e){return arguments.length?(i=typeof e==`function`?e:l_(!!e),_):i},_.extent=function(e){return arguments.length?(t=typeof e==`function`?e:l_([[+e[0][0],+e[0][1]],[+e[1][0],+e[1][1]]]),_):t},_.scaleExtent=function(e){return arguments.length?(a[0]=+e[0],a[1]=+e[1],_):[a[0],a[1]]},_.translateExtent=function(e){return arguments.length?(o[0][0]=+e[0][0],o[1][0]=+e[1][0],o[0][1]=+e[0][1],o[1][1]=+e[1][1],_):[[o[0][0],o[0][1]],[o[1][0],o[1][1]]]},_.constrain=function(e){return arguments.length?(n=e,_):n},_.duration=function(e){return arguments.length?(s=+e,_):s},_.interpolate=function(e){return arguments.length?(c=e,_):c},_.on=function(){var e=l.on.apply(l,arguments);return e===l?_:e},_.clickDistance=function(e){return arguments.length?(h=(e=+e)*e,_):Math.sqrt(h)},_.tapDistance=function(e){return arguments.length?(g=+e,_):g},_}var C_={error001:(e=`react`)=>`Seems like you have not used ${e===`svelte`?`SvelteFlowProvider`:`ReactFlowProvider`} as an ancestor. Help: https://${e}flow.dev/error#001`,error002:()=>`It looks like you've created a new nodeTypes or edgeTypes object. If this wasn't on purpose please define the nodeTypes/edgeTypes outside of the component or memoize them.`,error003:e=>`Node type "${e}" not found. Using fallback type "default".`,error004:()=>`The parent container needs a width and a height to render the graph.`,error005:()=>`Only child nodes can use a parent extent.`,error006:()=>`Can't create edge. An edge needs a source and a target.`,error007:e=>`The old edge with id=${e} does not exist.`,error009:e=>`Marker type "${e}" doesn't exist.`,error008:(e,{id:t,sourceHandle:n,targetHandle:r})=>`Couldn't create edge for ${e} handle id: "${e===`source`?n:r}", edge id: ${t}.`,error010:()=>`Handle: No node id found. Make sure to only use a Handle inside a custom Node.`,error011:e=>`Edge type "${e}" not found. Using fallback type "default".`,error012:e=>`Node with id "${e}" does not exist, it may have been removed. This can happen when a node is deleted before the "onNodeClick" handler is called.`,error013:(e=`react`)=>`It seems that you haven't loaded the styles. Please import '@xyflow/${e}/dist/style.css' or base.css to make sure everything is working properly.`,error014:()=>`useNodeConnections: No node ID found. Call useNodeConnections inside a custom Node or provide a node ID.`,error015:()=>`It seems that you are trying to drag a node that is not initialized. Please use onNodesChange as explained in the docs.`,error016:e=>`Edge with id "${e}" does not exist, it may have been removed. This can happen when an edge is deleted before the "onEdgeClick" handler is called.`},w_=[[-1/0,-1/0],[1/0,1/0]],T_=[`Enter`,` `,`Escape`],E_={"node.a11yDescription.default":`Press enter or space to select a node. Press delete to remove it and escape to cancel.`,"node.a11yDescription.keyboardDisabled":`Press enter or space to select a node. You can then use the arrow keys to move the node around. Press delete to remove it and escape to cancel.`,"node.a11yDescription.ariaLiveMessage":({direction:e,x:t,y:n})=>`Moved selected node ${e}. New position, x: ${t}, y: ${n}`,"edge.a11yDescription.default":`Press enter or space to select an edge. You can then press delete to remove it or escape to cancel.`,"controls.ariaLabel":`Control Panel`,"controls.zoomIn.ariaLabel":`Zoom In`,"controls.zoomOut.ariaLabel":`Zoom Out`,"controls.fitView.ariaLabel":`Fit View`,"controls.interactive.ariaLabel":`Toggle Interactivity`,"minimap.ariaLabel":`Mini Map`,"handle.ariaLabel":`Handle`},e1;{let e=e1||={};e.Strict=`strict`,e.Loose=`loose`}var t1;{let e=t1||={};e.Free=`free`,e.Vertical=`vertical`,e.Horizontal=`horizontal`}var n1;{let e=n1||={};e.Partial=`partial`,e.Full=`full`}var r1={inProgress:!1,isValid:null,from:null,fromHandle:null,fromPosition:null,fromNode:null,to:null,toHandle:null,toPosition:null,toNode:null,pointer:null},i1;{let e=i1||={};e.Bezier=`default`,e.Straight=`straight`,e.Step=`step`,e.SmoothStep=`smoothstep`,e.SimpleBezier=`simplebezier`}var a1;{let e=a1||={};e.Arrow=`arrow`,e.ArrowClosed=`arrowclosed`}var G;{let e=G||={};e.Left=`left`,e.Top=`top`,e.Right=`right`,e.Bottom=`bottom`}var o1={[G.Left]:G.Right,[G.Right]:G.Left,[G.Top]:G.Bottom,[G.Bottom]:G.Top},s1=e=>!!e&&typeof e==`object`&&`id`in e&&`source`in e&&`target`in e,c1=e=>!!e&&typeof e==`object`&&`id`in e&&`position`in e&&!(`source`in e)&&!(`target`in e),l1=e=>!!e&&typeof e==`object`&&`id`in e&&`internals`in e&&!(`source`in e)&&!(`target`in e),u1=(e,t=[0,0])=>{let{width:n,height:r}=g0(e),i=e.origin??t,a=n*i[0],o=r*i[1];return{x:e.position.x-a,y:e.position.y-o}},d1=(e,t={nodeOrigin:[0,0]})=>{if(e.length===0)return{x:0,y:0,width:0,height:0};let n=!1,r=e.reduce((e,r)=>{let i=typeof r==`string`,a=!t.nodeLookup&&!i?r:void 0;return t.nodeLookup&&(a=i?t.nodeLookup.get(r):l1(r)?r:t.nodeLookup.get(r.id)),a?(n=!0,w1(e,t0(a,t.nodeOrigin))):e},{x:1/0,y:1/0,x2:-1/0,y2:-1/0});return n?E1(r):{x:0,y:0,width:0,height:0}},f1=(e,t={})=>{let n={x:1/0,y:1/0,x2:-1/0,y2:-1/0},r=!1;return e.forEach(e=>{(t.filter===void 0||t.filter(e))&&(n=w1(n,t0(e)),r=!0)}),r?E1(n):{x:0,y:0,width:0,height:0}},p1=(e,t,[n,r,i]=[0,0,1],a=!1,o=!1)=>{let s=(t.x-n)/i,c=(t.y-r)/i,l=t.width/i,u=t.height/i,d=[];for(let t of e.values()){let{measured:e,selectable:n=!0,hidden:r=!1}=t;if(o&&!n||r)continue;let i=e.width??t.width??t.initialWidth??0,f=e.height??t.height??t.initialHeight??0,{x:p,y:m}=t.internals.positionAbsolute,h=r0(s,c,l,u,p,m,i,f),g=i*f,_=a&&h>0;(!t.internals.handleBounds||_||h>=g||t.dragging)&&d.push(t)}return d},m1=(e,t)=>{let n=new Set;return e.forEach(e=>{n.add(e.id)}),t.filter(e=>n.has(e.source)||n.has(e.target))};function h1(e,t){let n=new Map,r=t?.nodes?new Set(t.nodes.map(e=>e.id)):null;return e.forEach(e=>{let i;if(t?.includeHiddenNodes){let{width:t,height:n}=g0(e);i=t>0&&n>0}else i=!!(e.measured.width&&e.measured.height&&!e.hidden);i&&(!r||r.has(e.id))&&n.set(e.id,e)}),n}async function g1({nodes:e,width:t,height:n,panZoom:r,minZoom:i,maxZoom:a},o){if(e.size===0)return!0;let s=p0(f1(h1(e,o)),t,n,o?.minZoom??i,o?.maxZoom??a,o?.padding??.1);return await r.setViewport(s,{duration:o?.duration,ease:o?.ease,interpolate:o?.interpolate}),!0}function _1({nodeId:e,nextPosition:t,nodeLookup:n,nodeOrigin:r=[0,0],nodeExtent:i,onError:a}){let o=n.get(e),s=o.parentId?n.get(o.parentId):void 0,{x:c,y:l}=s?s.internals.positionAbsolute:{x:0,y:0},u=o.origin??r,d=o.extent||i;if(o.extent===`parent`&&!o.expandParent){if(!s)a?.(`005`,C_.error005());else{let{width:e,height:t}=g0(s);e&&t&&(d=[[c,l],[c+e,l+t]])}}else s&&h0(o.extent)&&(d=[[o.extent[0][0]+c,o.extent[0][1]+l],[o.extent[1][0]+c,o.extent[1][1]+l]]);let f=h0(d)?b1(t,d,o.measured):t;return(o.measured.width===void 0||o.measured.height===void 0)&&a?.(`015`,C_.error015()),{position:{x:f.x-c+(o.measured.width??0)*u[0],y:f.y-l+(o.measured.height??0)*u[1]},positionAbsolute:f}}async function v1({nodesToRemove:e=[],edgesToRemove:t=[],nodes:n,edges:r,onBeforeDelete:i}){let a=new Set(e.map(e=>e.id)),o=[];for(let e of n){if(e.deletable===!1)continue;let t=a.has(e.id),n=!t&&e.parentId&&o.find(t=>t.id===e.parentId);(t||n)&&o.push(e)}let s=new Set(t.map(e=>e.id)),c=r.filter(e=>e.deletable!==!1),l=m1(o,c);for(let e of c)s.has(e.id)&&!l.find(t=>t.id===e.id)&&l.push(e);if(!i)return{edges:l,nodes:o};let u=await i({nodes:o,edges:l});return typeof u==`boolean`?u?{edges:l,nodes:o}:{edges:[],nodes:[]}:u}var y1=(e,t=0,n=1)=>Math.min(Math.max(e,t),n),b1=(e={x:0,y:0},t,n)=>({x:y1(e.x,t[0][0],t[1][0]-(n?.width??0)),y:y1(e.y,t[0][1],t[1][1]-(n?.height??0))});function x1(e,t,n){let{width:r,height:i}=g0(n),{x:a,y:o}=n.internals.positionAbsolute;return b1(e,[[a,o],[a+r,o+i]],t)}var S1=(e,t,n)=>e<t?y1(Math.abs(e-t),1,t)/t:e>n?-y1(Math.abs(e-n),1,t)/t:0,C1=(e,t,n=15,r=40)=>[S1(e.x,r,t.width-r)*n,S1(e.y,r,t.height-r)*n],w1=(e,t)=>({x:Math.min(e.x,t.x),y:Math.min(e.y,t.y),x2:Math.max(e.x2,t.x2),y2:Math.max(e.y2,t.y2)}),T1=({x:e,y:t,width:n,height:r})=>({x:e,y:t,x2:e+n,y2:t+r}),E1=({x:e,y:t,x2:n,y2:r})=>({x:e,y:t,width:n-e,height:r-t}),e0=(e,t=[0,0])=>{let{x:n,y:r}=l1(e)?e.internals.positionAbsolute:u1(e,t);return{x:n,y:r,width:e.measured?.width??e.width??e.initialWidth??0,height:e.measured?.height??e.height??e.initialHeight??0}},t0=(e,t=[0,0])=>{let{x:n,y:r}=l1(e)?e.internals.positionAbsolute:u1(e,t);return{x:n,y:r,x2:n+(e.measured?.width??e.width??e.initialWidth??0),y2:r+(e.measured?.height??e.height??e.initialHeight??0)}},n0=(e,t)=>E1(w1(T1(e),T1(t))),r0=(e,t,n,r,i,a,o,s)=>{let c=Math.max(0,Math.min(e+n,i+o)-Math.max(e,i)),l=Math.max(0,Math.min(t+r,a+s)-Math.max(t,a));return Math.ceil(c*l)},i0=(e,t)=>r0(e.x,e.y,e.width,e.height,t.x,t.y,t.width,t.height),a0=e=>o0(e.width)&&o0(e.height)&&o0(e.x)&&o0(e.y),o0=e=>!isNaN(e)&&isFinite(e),s0=(e,t)=>(e,t)=>{},c0=(e,t=[1,1])=>({x:t[0]*Math.round(e.x/t[0]),y:t[1]*Math.round(e.y/t[1])}),l0=({x:e,y:t},[n,r,i],a=!1,o=[1,1])=>{let s={x:(e-n)/i,y:(t-r)/i};return a?c0(s,o):s},u0=({x:e,y:t},[n,r,i])=>({x:e*i+n,y:t*i+r});function d0(e,t){if(typeof e==`number`)return Math.floor((t-t/(1+e))*.5);if(typeof e==`string`&&e.endsWith(`px`)){let t=parseFloat(e);if(!Number.isNaN(t))return Math.floor(t)}if(typeof e==`string`&&e.endsWith(`%`)){let n=parseFloat(e);if(!Number.isNaN(n))return Math.floor(t*n*.01)}return console.error(`The padding value "${e}" is invalid. Please provide a number or a string with a valid unit (px or %).`),0}function f0(e,t,n){if(typeof e==`string`||typeof e==`number`){let r=d0(e,n),i=d0(e,t);return{top:r,right:i,bottom:r,left:i,x:i*2,y:r*2}}if(typeof e==`object`){let r=d0(e.top??e.y??0,n),i=d0(e.bottom??e.y??0,n),a=d0(e.left??e.x??0,t),o=d0(e.right??e.x??0,t);return{top:r,right:o,bottom:i,left:a,x:a+o,y:r+i}}return{top:0,right:0,bottom:0,left:0,x:0,y:0}}var p0=(e,t,n,r,i,a)=>{let o=f0(a,t,n),s=(t-o.x)/e.width,c=(n-o.y)/e.height,l=y1(Math.min(s,c),r,i),u=e.x+e.width/2,d=e.y+e.height/2,f=t/2-u*l,p=n/2-d*l,m=function(e,t,n,r,i,a){let{x:o,y:s}=u0(e,[t,n,r]),{x:c,y:l}=u0({x:e.x+e.width,y:e.y+e.height},[t,n,r]),u=i-c,d=a-l;return{left:Math.floor(o),top:Math.floor(s),right:Math.floor(u),bottom:Math.floor(d)}}(e,f,p,l,t,n),h={left:Math.min(m.left-o.left,0),top:Math.min(m.top-o.top,0),right:Math.min(m.right-o.right,0),bottom:Math.min(m.bottom-o.bottom,0)};return{x:f-h.left+h.right,y:p-h.top+h.bottom,zoom:l}},m0=()=>typeof navigator<`u`&&navigator?.userAgent?.indexOf(`Mac`)>=0;function h0(e){return e!=null&&e!==`parent`}function g0(e){return{width:e.measured?.width??e.width??e.initialWidth??0,height:e.measured?.height??e.height??e.initialHeight??0}}function _0(e){return(e.measured?.width??e.width??e.initialWidth)!==void 0&&(e.measured?.height??e.height??e.initialHeight)!==void 0}function v0(e,t={width:0,height:0},n,r,i){let a={...e},o=r.get(n);if(o){let e=o.origin||i;a.x+=o.internals.positionAbsolute.x-(t.width??0)*e[0],a.y+=o.internals.positionAbsolute.y-(t.height??0)*e[1]}return a}function y0(e,t){if(e.size!==t.size)return!1;for(let n of e)if(!t.has(n))return!1;return!0}function b0(e){return{...E_,...e||{}}}function x0(e){return e===null?null:e?`valid`:`invalid`}function S0(e,{snapGrid:t=[0,0],snapToGrid:n=!1,transform:r,containerBounds:i}){let{x:a,y:o}=K(e),s=l0({x:a-(i?.left??0),y:o-(i?.top??0)},r),{x:c,y:l}=n?c0(s,t):s;return{xSnapped:c,ySnapped:l,...s}}var C0=e=>({width:e.offsetWidth,height:e.offsetHeight}),w0=e=>e?.getRootNode?.()||window?.document,T0=[`INPUT`,`SELECT`,`TEXTAREA`];function E0(e){let t=e.composedPath?.()?.[0]||e.target;return t?.nodeType===1?T0.includes(t.nodeName)||t.hasAttribute(`contenteditable`)||!!t.closest(`.nokey`):!1}var ev=e=>`clientX`in e,K=(e,t)=>{let n=ev(e),r=n?e.clientX:e.touches?.[0].clientX,i=n?e.clientY:e.touches?.[0].clientY;return{x:r-(t?.left??0),y:i-(t?.top??0)}},tv=(e,t,n,r,i)=>{let a=t.querySelectorAll(`.${e}`);return!a||!a.length?null:Array.from(a).map(t=>{let a=t.getBoundingClientRect();return{id:t.getAttribute(`data-handleid`),type:e,nodeId:i,position:t.getAttribute(`data-handlepos`),x:(a.left-n.left)/r,y:(a.top-n.top)/r,...C0(t)}})};function nv({sourceX:e,sourceY:t,targetX:n,targetY:r,sourceControlX:i,sourceControlY:a,targetControlX:o,targetControlY:s}){let c=e*.125+i*.375+o*.375+n*.125,l=t*.125+a*.375+s*.375+r*.125;return[c,l,Math.abs(c-e),Math.abs(l-t)]}function rv(e,t){return e>=0?.5*e:t*25*Math.sqrt(-e)}function iv({pos:e,x1:t,y1:n,x2:r,y2:i,c:a}){switch(e){case G.Left:return[t-rv(t-r,a),n];case G.Right:return[t+rv(r-t,a),n];case G.Top:return[t,n-rv(n-i,a)];case G.Bottom:return[t,n+rv(i-n,a)]}}function av({sourceX:e,sourceY:t,sourcePosition:n=G.Bottom,targetX:r,targetY:i,targetPosition:a=G.Top,curvature:o=.25}){let[s,c]=iv({pos:n,x1:e,y1:t,x2:r,y2:i,c:o}),[l,u]=iv({pos:a,x1:r,y1:i,x2:e,y2:t,c:o}),[d,f,p,m]=nv({sourceX:e,sourceY:t,targetX:r,targetY:i,sourceControlX:s,sourceControlY:c,targetControlX:l,targetControlY:u});return[`M${e},${t} C${s},${c} ${l},${u} ${r},${i}`,d,f,p,m]}function ov({sourceX:e,sourceY:t,targetX:n,targetY:r}){let i=Math.abs(n-e)/2,a=n<e?n+i:n-i,o=Math.abs(r-t)/2;return[a,r<t?r+o:r-o,i,o]}function sv({sourceNode:e,targetNode:t,selected:n=!1,zIndex:r=0,elevateOnSelect:i=!1,zIndexMode:a=`basic`}){return a===`manual`?r:(i&&n?r+1e3:r)+Math.max(e.parentId||i&&e.selected?e.internals.z:0,t.parentId||i&&t.selected?t.internals.z:0)}function cv({sourceNode:e,targetNode:t,width:n,height:r,transform:i}){let a=w1(t0(e),t0(t));return a.x===a.x2&&(a.x2+=1),a.y===a.y2&&(a.y2+=1),i0({x:-i[0]/i[2],y:-i[1]/i[2],width:n/i[2],height:r/i[2]},E1(a))>0}var lv=({source:e,sourceHandle:t,target:n,targetHandle:r})=>`xy-edge__${e}${t||``}-${n}${r||``}`,uv=(e,t)=>t.some(t=>t.source===e.source&&t.target===e.target&&(t.sourceHandle===e.sourceHandle||!t.sourceHandle&&!e.sourceHandle)&&(t.targetHandle===e.targetHandle||!t.targetHandle&&!e.targetHandle)),dv=(e,t,n={})=>{if(!e.source||!e.target)return n.onError?.(`006`,C_.error006()),t;let r=n.getEdgeId||lv,i;return i=s1(e)?{...e}:{...e,id:r(e)},uv(i,t)?t:(i.sourceHandle===null&&delete i.sourceHandle,i.targetHandle===null&&delete i.targetHandle,t.concat(i))};function fv({sourceX:e,sourceY:t,targetX:n,targetY:r}){let[i,a,o,s]=ov({sourceX:e,sourceY:t,targetX:n,targetY:r});return[`M ${e},${t}L ${n},${r}`,i,a,o,s]}var pv={[G.Left]:{x:-1,y:0},[G.Right]:{x:1,y:0},[G.Top]:{x:0,y:-1},[G.Bottom]:{x:0,y:1}},mv=({source:e,sourcePosition:t=G.Bottom,target:n})=>t===G.Left||t===G.Right?e.x<n.x?{x:1,y:0}:{x:-1,y:0}:e.y<n.y?{x:0,y:1}:{x:0,y:-1},hv=(e,t)=>Math.sqrt((t.x-e.x)**2+(t.y-e.y)**2),gv=(e,t,n)=>e.x===t.x&&t.x===n.x&&(t.y-e.y)*(n.y-t.y)>=0||e.y===t.y&&t.y===n.y&&(t.x-e.x)*(n.x-t.x)>=0;function _v({source:e,sourcePosition:t=G.Bottom,target:n,targetPosition:r=G.Top,center:i,offset:a,stepPosition:o}){let s=pv[t],c=pv[r],l={x:e.x+s.x*a,y:e.y+s.y*a},u={x:n.x+c.x*a,y:n.y+c.y*a},d=mv({source:l,sourcePosition:t,target:u}),f=d.x===0?`y`:`x`,p=d[f],m=[],h,g,_={x:0,y:0},v={x:0,y:0},[,,y,b]=ov({sourceX:e.x,sourceY:e.y,targetX:n.x,targetY:n.y});if(s[f]*c[f]===-1){f===`x`?(h=i.x??l.x+(u.x-l.x)*o,g=i.y??(l.y+u.y)/2):(h=i.x??(l.x+u.x)/2,g=i.y??l.y+(u.y-l.y)*o);let e=[{x:h,y:l.y},{x:h,y:u.y}],t=[{x:l.x,y:g},{x:u.x,y:g}];m=s[f]===p?f===`x`?e:t:f===`x`?t:e}else{let i=[{x:l.x,y:u.y}],o=[{x:u.x,y:l.y}];if(m=f===`x`?s.x===p?o:i:s.y===p?i:o,t===r){let t=Math.abs(e[f]-n[f]);if(t<=a){let r=Math.min(a-1,a-t);s[f]===p?_[f]=(l[f]>e[f]?-1:1)*r:v[f]=(u[f]>n[f]?-1:1)*r}}if(t!==r){let e=f===`x`?`y`:`x`,t=s[f]===c[e],n=l[e]>u[e],r=l[e]<u[e];(s[f]===1&&(!t&&n||t&&r)||s[f]!==1&&(!t&&r||t&&n))&&(m=f===`x`?i:o)}let d={x:l.x+_.x,y:l.y+_.y},y={x:u.x+v.x,y:u.y+v.y};Math.max(Math.abs(d.x-m[0].x),Math.abs(y.x-m[0].x))>=Math.max(Math.abs(d.y-m[0].y),Math.abs(y.y-m[0].y))?(h=(d.x+y.x)/2,g=m[0].y):(h=m[0].x,g=(d.y+y.y)/2)}let x={x:l.x+_.x,y:l.y+_.y},S={x:u.x+v.x,y:u.y+v.y},C=[];for(let t of[e,x,...m,S,n]){let[e,n]=C.slice(-2);n&&gv(e,n,t)&&C.pop(),C.push(t)}return[C,h,g,y,b]}function vv(e,t,n,r){let i=Math.min(hv(e,t)/2,hv(t,n)/2,r),{x:a,y:o}=t;if(e.x===a&&a===n.x||e.y===o&&o===n.y)return`L${a} ${o}`;if(e.y===o){let t=e.x<n.x?-1:1,r=e.y<n.y?1:-1;return`L ${a+i*t},${o}Q ${a},${o} ${a},${o+i*r}`}let s=e.x<n.x?1:-1;return`L ${a},${o+i*(e.y<n.y?-1:1)}Q ${a},${o} ${a+i*s},${o}`}function yv({sourceX:e,sourceY:t,sourcePosition:n=G.Bottom,targetX:r,targetY:i,targetPosition:a=G.Top,borderRadius:o=5,centerX:s,centerY:c,offset:l=20,stepPosition:u=.5}){let[d,f,p,m,h]=_v({source:{x:e,y:t},sourcePosition:n,target:{x:r,y:i},targetPosition:a,center:{x:s,y:c},offset:l,stepPosition:u}),g=`M${d[0].x} ${d[0].y}`;for(let e=1;e<d.length-1;e++)g+=vv(d[e-1],d[e],d[e+1],o);return g+=`L${d[d.length-1].x} ${d[d.length-1].y}`,[g,f,p,m,h]}function bv(e){return e&&!!(e.internals.handleBounds||e.handles?.length)&&!!(e.measured.width||e.width||e.initialWidth)}function xv(e){let{sourceNode:t,targetNode:n}=e;if(!bv(t)||!bv(n))return null;let r=t.internals.handleBounds||Sv(t.handles),i=n.internals.handleBounds||Sv(n.handles),a=wv(r?.source??[],e.sourceHandle),o=wv(e.connectionMode===e1.Strict?i?.target??[]:(i?.target??[]).concat(i?.source??[]),e.targetHandle);if(!a||!o)return e.onError?.(`008`,C_.error008(a?`target`:`source`,{id:e.id,sourceHandle:e.sourceHandle,targetHandle:e.targetHandle})),null;let s=a?.position||G.Bottom,c=o?.position||G.Top,l=Cv(t,a,s),u=Cv(n,o,c);return{sourceX:l.x,sourceY:l.y,targetX:u.x,targetY:u.y,sourcePosition:s,targetPosition:c}}function Sv(e){if(!e)return null;let t=[],n=[];for(let r of e)r.width=r.width??1,r.height=r.height??1,r.type===`source`?t.push(r):r.type===`target`&&n.push(r);return{source:t,target:n}}function Cv(e,t,n=G.Left,r=!1){let i=(t?.x??0)+e.internals.positionAbsolute.x,a=(t?.y??0)+e.internals.positionAbsolute.y,{width:o,height:s}=t??g0(e);if(r)return{x:i+o/2,y:a+s/2};switch(t?.position??n){case G.Top:return{x:i+o/2,y:a};case G.Right:return{x:i+o,y:a+s/2};case G.Bottom:return{x:i+o/2,y:a+s};case G.Left:return{x:i,y:a+s/2}}}function wv(e,t){return e&&(t?e.find(e=>e.id===t):e[0])||null}function Tv(e,t){return e?typeof e==`string`?e:`${t?`${t}__`:``}${Object.keys(e).sort().map(t=>`${t}=${e[t]}`).join(`&`)}`:``}function Ev(e,{id:t,defaultColor:n,defaultMarkerStart:r,defaultMarkerEnd:i}){let a=new Set;return e.reduce((e,o)=>([o.markerStart||r,o.markerEnd||i].forEach(r=>{if(r&&typeof r==`object`){let i=Tv(r,t);a.has(i)||(e.push({id:i,color:r.color||n,...r}),a.add(i))}}),e),[]).sort((e,t)=>e.id.localeCompare(t.id))}var ey=1e3,ty=10,ny={nodeOrigin:[0,0],nodeExtent:w_,elevateNodesOnSelect:!0,zIndexMode:`basic`,defaults:{}},ry={...ny,checkEquality:!0};function iy(e,t){let n={...e};for(let e in t)t[e]!==void 0&&(n[e]=t[e]);return n}function ay(e,t,n){let r=iy(ny,n);for(let n of e.values())if(n.parentId)uy(n,e,t,r);else{let e=b1(u1(n,r.nodeOrigin),h0(n.extent)?n.extent:r.nodeExtent,g0(n));n.internals.positionAbsolute=e}}function oy(e,t){if(!e.handles)return e.measured?t?.internals.handleBounds:void 0;let n=[],r=[];for(let t of e.handles){let i={id:t.id,width:t.width??1,height:t.height??1,nodeId:e.id,x:t.x,y:t.y,position:t.position,type:t.type};t.type===`source`?n.push(i):t.type===`target`&&r.push(i)}return{source:n,target:r}}function sy(e){return e===`manual`}function cy(e,t,n,r={}){let i=iy(ry,r),a={i:0},o=new Map(t),s=i?.elevateNodesOnSelect&&!sy(i.zIndexMode)?ey:0,c=e.length>0,l=!1;t.clear(),n.clear();for(let u of e){let e=o.get(u.id);if(i.checkEquality&&u===e?.internals.userNode)t.set(u.id,e);else{let n=b1(u1(u,i.nodeOrigin),h0(u.extent)?u.extent:i.nodeExtent,g0(u));e={...i.defaults,...u,measured:{width:u.measured?.width,height:u.measured?.height},internals:{positionAbsolute:n,handleBounds:oy(u,e),z:dy(u,s,i.zIndexMode),userNode:u}},t.set(u.id,e)}e.measured!==void 0&&e.measured.width!==void 0&&e.measured.height!==void 0||e.hidden||(c=!1),u.parentId&&uy(e,t,n,r,a),l||=u.selected??!1}return{nodesInitialized:c,hasSelectedNodes:l}}function ly(e,t){if(!e.parentId)return;let n=t.get(e.parentId);n?n.set(e.id,e):t.set(e.parentId,new Map([[e.id,e]]))}function uy(e,t,n,r,i){let{elevateNodesOnSelect:a,nodeOrigin:o,nodeExtent:s,zIndexMode:c}=iy(ny,r),l=e.parentId,u=t.get(l);if(!u){console.warn(`Parent node ${l} not found. Please make sure that parent nodes are in front of their child nodes in the nodes array.`);return}ly(e,n),i&&!u.parentId&&u.internals.rootParentIndex===void 0&&c===`auto`&&(u.internals.rootParentIndex=++i.i,u.internals.z=u.internals.z+i.i*ty),i&&u.internals.rootParentIndex!==void 0&&(i.i=u.internals.rootParentIndex);let{x:d,y:f,z:p}=fy(e,u,o,s,a&&!sy(c)?ey:0,c),{positionAbsolute:m}=e.internals,h=d!==m.x||f!==m.y;(h||p!==e.internals.z)&&t.set(e.id,{...e,internals:{...e.internals,positionAbsolute:h?{x:d,y:f}:m,z:p}})}function dy(e,t,n){let r=o0(e.zIndex)?e.zIndex:0;return sy(n)?r:r+(e.selected?t:0)}function fy(e,t,n,r,i,a){let{x:o,y:s}=t.internals.positionAbsolute,c=g0(e),l=u1(e,n),u=h0(e.extent)?b1(l,e.extent,c):l,d=b1({x:o+u.x,y:s+u.y},r,c);e.extent===`parent`&&(d=x1(d,c,t));let f=dy(e,i,a),p=t.internals.z??0;return{x:d.x,y:d.y,z:p>=f?p+1:f}}function py(e,t,n,r=[0,0]){let i=[],a=new Map;for(let n of e){let e=t.get(n.parentId);if(!e)continue;let r=n0(a.get(n.parentId)?.expandedRect??e0(e),n.rect);a.set(n.parentId,{expandedRect:r,parent:e})}return a.size>0&&a.forEach(({expandedRect:t,parent:a},o)=>{let s=a.internals.positionAbsolute,c=g0(a),l=a.origin??r,u=t.x<s.x?Math.round(Math.abs(s.x-t.x)):0,d=t.y<s.y?Math.round(Math.abs(s.y-t.y)):0,f=Math.max(c.width,Math.round(t.width)),p=Math.max(c.height,Math.round(t.height)),m=(f-c.width)*l[0],h=(p-c.height)*l[1];(u>0||d>0||m||h)&&(i.push({id:o,type:`position`,position:{x:a.position.x-u+m,y:a.position.y-d+h}}),n.get(o)?.forEach(t=>{e.some(e=>e.id===t.id)||i.push({id:t.id,type:`position`,position:{x:t.position.x+u,y:t.position.y+d}})})),(c.width<t.width||c.height<t.height||u||d)&&i.push({id:o,type:`dimensions`,setAttributes:!0,dimensions:{width:f+(u?l[0]*u-m:0),height:p+(d?l[1]*d-h:0)}})}),i}function my(e,t,n,r,i,a,o){let s=r?.querySelector(`.xyflow__viewport`),c=!1;if(!s)return{changes:[],updatedInternals:c};let l=[],u=window.getComputedStyle(s),{m22:d}=new window.DOMMatrixReadOnly(u.transform),f=[];for(let r of e.values()){let e=t.get(r.id);if(!e)continue;if(e.hidden){t.set(e.id,{...e,internals:{...e.internals,handleBounds:void 0}}),c=!0;continue}let s=C0(r.nodeElement),u=e.measured.width!==s.width||e.measured.height!==s.height;if(s.width&&s.height&&(u||!e.internals.handleBounds||r.force)){let p=r.nodeElement.getBoundingClientRect(),m=h0(e.extent)?e.extent:a,{positionAbsolute:h}=e.internals;if(e.parentId&&e.extent===`parent`){let n=t.get(e.parentId);n&&(h=x1(h,s,n))}else m&&(h=b1(h,m,s));let g={...e,measured:s,internals:{...e.internals,positionAbsolute:h,handleBounds:{source:tv(`source`,r.nodeElement,p,d,e.id),target:tv(`target`,r.nodeElement,p,d,e.id)}}};t.set(e.id,g),e.parentId&&uy(g,t,n,{nodeOrigin:i,zIndexMode:o}),c=!0,u&&(l.push({id:e.id,type:`dimensions`,dimensions:s}),e.expandParent&&e.parentId&&f.push({id:e.id,parentId:e.parentId,rect:e0(g,i)}))}}if(f.length>0){let e=py(f,t,n,i);l.push(...e)}return{changes:l,updatedInternals:c}}async function hy({delta:e,panZoom:t,transform:n,translateExtent:r,width:i,height:a}){if(!t||!e.x&&!e.y)return!1;let o=await t.setViewportConstrained({x:n[0]+e.x,y:n[1]+e.y,zoom:n[2]},[[0,0],[i,a]],r);return!!o&&(o.x!==n[0]||o.y!==n[1]||o.k!==n[2])}function gy(e,t,n,r,i,a){let o=i,s=r.get(o)||new Map;r.set(o,s.set(n,t)),o=`${i}-${e}`;let c=r.get(o)||new Map;if(r.set(o,c.set(n,t)),a){o=`${i}-${e}-${a}`;let s=r.get(o)||new Map;r.set(o,s.set(n,t))}}function _y(e,t,n){e.clear(),t.clear();for(let r of n){let{source:n,target:i,sourceHandle:a=null,targetHandle:o=null}=r,s={edgeId:r.id,source:n,target:i,sourceHandle:a,targetHandle:o},c=`${n}-${a}--${i}-${o}`;gy(`source`,s,`${i}-${o}--${n}-${a}`,e,n,a),gy(`target`,s,c,e,i,o),t.set(r.id,r)}}function vy(e,t){if(!e.parentId)return!1;let n=t.get(e.parentId);return n?n.selected?!0:vy(n,t):!1}function yy(e,t,n){let r=e;do{if(r?.matches?.(t))return!0;if(r===n)return!1;r=r?.parentElement}while(r);return!1}function by(e,t,n,r,i){let a=new Map;for(let[o,s]of e)if((i?s.id===r:s.selected||s.id===r)&&(i||!s.parentId||!vy(s,e))&&(s.draggable||t&&s.draggable===void 0)){let t=e.get(o);t&&a.set(o,{id:o,position:t.position||{x:0,y:0},distance:{x:n.x-t.internals.positionAbsolute.x,y:n.y-t.internals.positionAbsolute.y},extent:t.extent,parentId:t.parentId,origin:t.origin,expandParent:t.expandParent,internals:{positionAbsolute:t.internals.positionAbsolute||{x:0,y:0}},measured:{width:t.measured.width??0,height:t.measured.height??0}})}return a}function xy({nodeId:e,dragItems:t,nodeLookup:n,dragging:r=!0}){let i=[];for(let[e,a]of t){let t=n.get(e)?.internals.userNode;t&&i.push({...t,position:a.position,dragging:r})}if(!e)return[i[0],i];let a=n.get(e)?.internals.userNode;return[a?{...a,position:t.get(e)?.position||a.position,dragging:r}:i[0],i]}function Sy({dragItems:e,snapGrid:t,x:n,y:r}){let i=e.values().next().value;if(!i)return null;let a={x:n-i.distance.x,y:r-i.distance.y},o=c0(a,t);return{x:o.x-a.x,y:o.y-a.y}}function q({onNodeMouseDown:e,getStoreItems:t,onDragStart:n,onDrag:r,onDragStop:i}){let a={x:null,y:null},o=0,s=new Map,c=!1,l={x:0,y:0},u=null,d=!1,f=null,p=!1,m=!1,h=null;return{update:function({noDragClassName:g,handleSelector:_,domNode:v,isSelectable:y,nodeId:b,nodeClickDistance:x=0}){f=gu(v);function S({x:e,y:n}){let{nodeLookup:i,nodeExtent:o,snapGrid:c,snapToGrid:l,nodeOrigin:u,onNodeDrag:d,onSelectionDrag:f,onError:p,updateNodePositions:g}=t();a={x:e,y:n};let _=!1,v=s.size>1,y=v&&o?T1(f1(s)):null,x=v&&l?Sy({dragItems:s,snapGrid:c,x:e,y:n}):null;for(let[t,r]of s){if(!i.has(t))continue;let a={x:e-r.distance.x,y:n-r.distance.y};l&&(a=x?{x:Math.round(a.x+x.x),y:Math.round(a.y+x.y)}:c0(a,c));let s=null;if(v&&o&&!r.extent&&y){let{positionAbsolute:e}=r.internals,t=e.x-y.x+o[0][0],n=e.x+r.measured.width-y.x2+o[1][0],i=e.y-y.y+o[0][1],a=e.y+r.measured.height-y.y2+o[1][1];s=[[t,i],[n,a]]}let{position:d,positionAbsolute:f}=_1({nodeId:t,nextPosition:a,nodeLookup:i,nodeExtent:s||o,nodeOrigin:u,onError:p});_=_||r.position.x!==d.x||r.position.y!==d.y,r.position=d,r.internals.positionAbsolute=f}if(m||=_,_&&(g(s,!0),h&&(r||d||!b&&f))){let[e,t]=xy({nodeId:b,dragItems:s,nodeLookup:i});r?.(h,s,e,t),d?.(h,e,t),b||f?.(h,t)}}async function C(){if(!u)return;let{transform:e,panBy:n,autoPanSpeed:r,autoPanOnNodeDrag:i}=t();if(!i){c=!1,cancelAnimationFrame(o);return}let[s,d]=C1(l,u,r);(s!==0||d!==0)&&(a.x=(a.x??0)-s/e[2],a.y=(a.y??0)-d/e[2],await n({x:s,y:d})&&S(a)),o=requestAnimationFrame(C)}function w(r){let{nodeLookup:i,multiSelectionActive:o,nodesDraggable:c,transform:l,snapGrid:f,snapToGrid:p,selectNodesOnDrag:m,onNodeDragStart:h,onSelectionDragStart:g,unselectNodesAndEdges:_}=t();d=!0;let v=!!b&&!o&&!i.get(b)?.selected;m&&y||o||!b||i.get(b)?.selected||_(),y&&m&&b&&e?.(b);let x=S0(r.sourceEvent,{transform:l,snapGrid:f,snapToGrid:p,containerBounds:u});if(a=x,s=by(i,c,x,b,v),s.size>0&&(n||h||!b&&g)){let[e,t]=xy({nodeId:b,dragItems:s,nodeLookup:i});n?.(r.sourceEvent,s,e,t),h?.(r.sourceEvent,e,t),b||g?.(r.sourceEvent,t)}}let T=od().clickDistance(x).on(`start`,e=>{let{domNode:n,nodeDragThreshold:r,transform:i,snapGrid:o,snapToGrid:s}=t();u=n?.getBoundingClientRect()||null,p=!1,m=!1,h=e.sourceEvent,r===0&&w(e),a=S0(e.sourceEvent,{transform:i,snapGrid:o,snapToGrid:s,containerBounds:u}),l=K(e.sourceEvent,u)}).on(`drag`,e=>{let{autoPanOnNodeDrag:n,transform:r,snapGrid:i,snapToGrid:o,nodeDragThreshold:f,nodeLookup:m}=t(),g=S0(e.sourceEvent,{transform:r,snapGrid:i,snapToGrid:o,containerBounds:u});if(h=e.sourceEvent,(e.sourceEvent.type===`touchmove`&&e.sourceEvent.touches.length>1||b&&!m.has(b))&&(p=!0),!p){if(!c&&n&&d&&(c=!0,C()),!d){let t=K(e.sourceEvent,u),n=t.x-l.x,r=t.y-l.y;Math.sqrt(n*n+r*r)>f&&w(e)}(a.x!==g.xSnapped||a.y!==g.ySnapped)&&s&&d&&(l=K(e.sourceEvent,u),S(g))}}).on(`end`,e=>{if(!d||p)p&&s.size>0&&t().updateNodePositions(s,!1);else if(c=!1,d=!1,cancelAnimationFrame(o),s.size>0){let{nodeLookup:n,updateNodePositions:r,onNodeDragStop:a,onSelectionDragStop:o}=t();if(m&&=(r(s,!1),!1),i||a||!b&&o){let[t,r]=xy({nodeId:b,dragItems:s,nodeLookup:n,dragging:!1});i?.(e.sourceEvent,s,t,r),a?.(e.sourceEvent,t,r),b||o?.(e.sourceEvent,r)}}}).filter(e=>{let t=e.target;return!e.button&&(!g||!yy(t,`.${g}`,v))&&(!_||yy(t,_,v))});f.call(T)},destroy:function(){f?.on(`.drag`,null)}}}function Cy(e,t,n){let r=[],i={x:e.x-n,y:e.y-n,width:n*2,height:n*2};for(let e of t.values())i0(i,e0(e))>0&&r.push(e);return r}var J=250;function Y(e,t,n,r){let i=[],a=1/0,o=Cy(e,n,t+J);for(let n of o){let o=[...n.internals.handleBounds?.source??[],...n.internals.handleBounds?.target??[]];for(let s of o){if(r.nodeId===s.nodeId&&r.type===s.type&&r.id===s.id)continue;let{x:o,y:c}=Cv(n,s,s.position,!0),l=Math.sqrt((o-e.x)**2+(c-e.y)**2);l>t||(l<a?(i=[{...s,x:o,y:c}],a=l):l===a&&i.push({...s,x:o,y:c}))}}if(!i.length)return null;if(i.length>1){let e=r.type===`source`?`target`:`source`;return i.find(t=>t.type===e)??i[0]}return i[0]}function X(e,t,n,r,i,a=!1){let o=r.get(e);if(!o)return null;let s=i===`strict`?o.internals.handleBounds?.[t]:[...o.internals.handleBounds?.source??[],...o.internals.handleBounds?.target??[]],c=(n?s?.find(e=>e.id===n):s?.[0])??null;return c&&a?{...c,...Cv(o,c,c.position,!0)}:c}function wy(e,t){return e||(t?.classList.contains(`target`)?`target`:t?.classList.contains(`source`)?`source`:null)}var Ty=()=>!0;function Ey(e,{handle:t,connectionMode:n,fromNodeId:r,fromHandleId:i,fromType:a,doc:o,lib:s,flowId:c,isValidConnection:l=Ty,nodeLookup:u}){let d=a===`target`,f=t?o.querySelector(`.${s}-flow__handle[data-id="${c}-${t?.nodeId}-${t?.id}-${t?.type}"]`):null,{x:p,y:m}=K(e),h=o.elementFromPoint(p,m),g=h?.classList.contains(`${s}-flow__handle`)?h:f,_={handleDomNode:g,isValid:!1,connection:null,toHandle:null};if(g){let e=wy(void 0,g),t=g.getAttribute(`data-nodeid`),a=g.getAttribute(`data-handleid`),o=g.classList.contains(`connectable`),s=g.classList.contains(`connectableend`);if(!t||!e)return _;let c={source:d?t:r,sourceHandle:d?a:i,target:d?r:t,targetHandle:d?i:a};_.connection=c,_.isValid=o&&s&&(n===e1.Strict?d&&e===`source`||!d&&e===`target`:t!==r||a!==i)&&l(c),_.toHandle=X(t,e,a,u,n,!0)}return _}var e2={onPointerDown:function(e,{connectionMode:t,connectionRadius:n,handleId:r,nodeId:i,edgeUpdaterType:a,isTarget:o,domNode:s,nodeLookup:c,lib:l,autoPanOnConnect:u,flowId:d,panBy:f,cancelConnection:p,onConnectStart:m,onConnect:h,onConnectEnd:g,isValidConnection:_=Ty,onReconnectEnd:v,updateConnection:y,getTransform:b,getFromHandle:x,autoPanSpeed:S,dragThreshold:C=1,handleDomNode:w}){let T=w0(e.target),E=0,D,{x:O,y:k}=K(e),A=wy(a,w),j=s?.getBoundingClientRect(),M=!1;if(!j||!A)return;let ee=X(i,A,r,c,t);if(!ee)return;let N=K(e,j),te=!1,ne=null,P=!1,re=null;function ie(){if(!u||!j)return;let[e,t]=C1(N,j,S);f({x:e,y:t}),E=requestAnimationFrame(ie)}let F={...ee,nodeId:i,type:A,position:ee.position},ae=c.get(i),oe={inProgress:!0,isValid:null,from:Cv(ae,F,G.Left,!0),fromHandle:F,fromPosition:F.position,fromNode:ae,to:N,toHandle:null,toPosition:o1[F.position],toNode:null,pointer:N};function se(){M=!0,y(oe),m?.(e,{nodeId:i,handleId:r,handleType:A})}C===0&&se();function ce(e){if(!M){let{x:t,y:n}=K(e),r=t-O,i=n-k;if(!(r*r+i*i>C*C))return;se()}if(!x()||!F){le(e);return}let a=b();N=K(e,j),D=Y(l0(N,a,!1,[1,1]),n,c,F),te||=(ie(),!0);let s=Ey(e,{handle:D,connectionMode:t,fromNodeId:i,fromHandleId:r,fromType:o?`target`:`source`,isValidConnection:_,doc:T,lib:l,flowId:d,nodeLookup:c});re=s.handleDomNode,ne=s.connection,P=function(e,t){let n=null;return t?n=!0:e&&!t&&(n=!1),n}(!!D,s.isValid);let u=c.get(i),f=u?Cv(u,F,G.Left,!0):oe.from,p={...oe,from:f,isValid:P,to:s.toHandle&&P?u0({x:s.toHandle.x,y:s.toHandle.y},a):N,toHandle:s.toHandle,toPosition:P&&s.toHandle?s.toHandle.position:o1[F.position],toNode:s.toHandle?c.get(s.toHandle.nodeId):null,pointer:N};y(p),oe=p}function le(e){if(!(`touches`in e&&e.touches.length>0)){if(M){(D||re)&&ne&&P&&h?.(ne);let{inProgress:t,...n}=oe,r={...n,toPosition:oe.toHandle?oe.toPosition:null};g?.(e,r),a&&v?.(e,r)}p(),cancelAnimationFrame(E),te=!1,P=!1,ne=null,re=null,T.removeEventListener(`mousemove`,ce),T.removeEventListener(`mouseup`,le),T.removeEventListener(`touchmove`,ce),T.removeEventListener(`touchend`,le)}}T.addEventListener(`mousemove`,ce),T.addEventListener(`mouseup`,le),T.addEventListener(`touchmove`,ce),T.addEventListener(`touchend`,le)},isValid:Ey};function t2({domNode:e,panZoom:t,getTransform:n,getViewScale:r}){let i=gu(e);return{update:function({translateExtent:e,width:a,height:o,zoomStep:s=1,pannable:c=!0,zoomable:l=!0,inversePan:u=!1}){let d=e=>{if(e.sourceEvent.type!==`wheel`||!t)return;let r=n(),i=e.sourceEvent.ctrlKey&&m0()?10:1,a=-e.sourceEvent.deltaY*(e.sourceEvent.deltaMode===1?.05:e.sourceEvent.deltaMode?1:.002)*s,o=r[2]*2**(a*i);t.scaleTo(o)},f=[0,0],p=S_().on(`start`,e=>{(e.sourceEvent.type===`mousedown`||e.sourceEvent.type===`touchstart`)&&(f=[e.sourceEvent.clientX??e.sourceEvent.touches[0].clientX,e.sourceEvent.clientY??e.sourceEvent.touches[0].clientY])}).on(`zoom`,c?i=>{let s=n();if(i.sourceEvent.type!==`mousemove`&&i.sourceEvent.type!==`touchmove`||!t)return;let c=[i.sourceEvent.clientX??i.sourceEvent.touches[0].clientX,i.sourceEvent.clientY??i.sourceEvent.touches[0].clientY],l=[c[0]-f[0],c[1]-f[1]];f=c;let d=r()*Math.max(s[2],Math.log(s[2]))*(u?-1:1),p={x:s[0]-l[0]*d,y:s[1]-l[1]*d},m=[[0,0],[a,o]];t.setViewportConstrained({x:p.x,y:p.y,zoom:s[2]},m,e)}:null).on(`zoom.wheel`,l?d:null);i.call(p,{})},destroy:function(){i.on(`zoom`,null)},pointer:bu}}var n2=e=>({x:e.x,y:e.y,zoom:e.k}),r2=({x:e,y:t,zoom:n})=>f_.translate(e,t).scale(n),i2=(e,t)=>e.target.closest(`.${t}`),a2=(e,t)=>t===2&&Array.isArray(e)&&e.includes(2),o2=e=>((e*=2)<=1?e*e*e:(e-=2)*e*e+2)/2,s2=(e,t=0,n=o2,r=()=>{})=>{let i=typeof t==`number`&&t>0;return i||r(),i?e.transition().duration(t).ease(n).on(`end`,r):e},c2=e=>{let t=e.ctrlKey&&m0()?10:1;return-e.deltaY*(e.deltaMode===1?.05:e.deltaMode?1:.002)*t};function l2({zoomPanValues:e,noWheelClassName:t,d3Selection:n,d3Zoom:r,panOnScrollMode:i,panOnScrollSpeed:a,zoomOnPinch:o,onPanZoomStart:s,onPanZoom:c,onPanZoomEnd:l}){return u=>{if(i2(u,t))return u.ctrlKey&&u.preventDefault(),!1;u.preventDefault(),u.stopImmediatePropagation();let d=n.property(`__zoom`).k||1;if(u.ctrlKey&&o){let e=bu(u),t=d*2**c2(u);r.scaleTo(n,t,e,u);return}let f=u.deltaMode===1?20:1,p=i===t1.Vertical?0:u.deltaX*f,m=i===t1.Horizontal?0:u.deltaY*f;!m0()&&u.shiftKey&&i!==t1.Vertical&&(p=u.deltaY*f,m=0),r.translateBy(n,-(p/d)*a,-(m/d)*a,{internal:!0});let h=n2(n.property(`__zoom`));clearTimeout(e.panScrollTimeout),e.isPanScrolling?c?.(u,h):(e.isPanScrolling=!0,s?.(u,h)),e.panScrollTimeout=setTimeout(()=>{l?.(u,h),e.isPanScrolling=!1},150)}}function u2({noWheelClassName:e,preventScrolling:t,d3ZoomHandler:n}){return function(r,i){let a=r.type===`wheel`,o=!t&&a&&!r.ctrlKey,s=i2(r,e);if(r.ctrlKey&&a&&s&&r.preventDefault(),o||s)return null;r.preventDefault(),n.call(this,r,i)}}function d2({zoomPanValues:e,onDraggingChange:t,onPanZoomStart:n}){return r=>{if(r.sourceEvent?.internal)return;let i=n2(r.transform);e.mouseButton=r.sourceEvent?.button||0,e.isZoomingOrPanning=!0,e.prevViewport=i,r.sourceEvent?.type===`mousedown`&&t(!0),n&&n?.(r.sourceEvent,i)}}function f2({zoomPanValues:e,panOnDrag:t,onPaneContextMenu:n,onTransformChange:r,onPanZoom:i}){return a=>{e.usedRightMouseButton=!!(n&&a2(t,e.mouseButton??0)),a.sourceEvent?.sync||r([a.transform.x,a.transform.y,a.transform.k]),i&&!a.sourceEvent?.internal&&i?.(a.sourceEvent,n2(a.transform))}}function p2({zoomPanValues:e,panOnDrag:t,panOnScroll:n,onDraggingChange:r,onPanZoomEnd:i,onPaneContextMenu:a}){return o=>{if(!o.sourceEvent?.internal&&(e.isZoomingOrPanning=!1,a&&a2(t,e.mouseButton??0)&&!e.usedRightMouseButton&&o.sourceEvent&&a(o.sourceEvent),e.usedRightMouseButton=!1,r(!1),i)){let t=n2(o.transform);e.prevViewport=t,clearTimeout(e.timerId),e.timerId=setTimeout(()=>{i?.(o.sourceEvent,t)},n?150:0)}}}function m2({panActivationKeyPressed:e,zoomActivationKeyPressed:t,zoomOnScroll:n,zoomOnPinch:r,panOnDrag:i,panOnScroll:a,zoomOnDoubleClick:o,userSelectionActive:s,noWheelClassName:c,noPanClassName:l,lib:u,connectionInProgress:d}){return f=>{let p=t||n,m=r&&f.ctrlKey,h=f.type===`wheel`;if(f.button===1&&f.type===`mousedown`&&(i2(f,`${u}-flow__node`)||i2(f,`${u}-flow__edge`)||i2(f,`${u}-flow__selection`)||i2(f,`${u}-flow__nodesselection`)))return!0;if(!i&&!p&&!a&&!o&&!r||s||d&&!h||i2(f,c)&&h||i2(f,l)&&(!h||a&&h&&!t)||!r&&f.ctrlKey&&h)return!1;if(!r&&f.type===`touchstart`&&f.touches?.length>1)return f.preventDefault(),!1;if(!p&&!a&&!m&&h||!i&&(f.type===`mousedown`||f.type===`touchstart`)||Array.isArray(i)&&!i.includes(f.button)&&f.type===`mousedown`)return!1;let g=Array.isArray(i)&&i.includes(f.button)||!f.button||f.button<=1;return(!f.ctrlKey||h||e)&&g}}function h2({domNode:e,minZoom:t,maxZoom:n,translateExtent:r,viewport:i,onPanZoom:a,onPanZoomStart:o,onPanZoomEnd:s,onDraggingChange:c}){let l={isZoomingOrPanning:!1,usedRightMouseButton:!1,prevViewport:{},mouseButton:0,timerId:void 0,panScrollTimeout:void 0,isPanScrolling:!1},u=e.getBoundingClientRect(),d=[[0,0],[u.width,u.height]],f=typeof ResizeObserver<`u`?new ResizeObserver(e=>{let t=e[0];t?.contentRect&&(d=[[0,0],[t.contentRect.width,t.contentRect.height]])}):null;f?.observe(e);let p=S_().extent(()=>d).scaleExtent([t,n]).translateExtent(r),m=gu(e).call(p);v({x:i.x,y:i.y,zoom:y1(i.zoom,t,n)},[[0,0],[u.width,u.height]],r);let h=m.on(`wheel.zoom`),g=m.on(`dblclick.zoom`);p.wheelDelta(c2);async function _(e,t){return m?new Promise(n=>{p?.interpolate(t?.interpolate===`linear`?rm:pm).transform(s2(m,t?.duration,t?.ease,()=>n(!0)),e)}):!1}async function v(e,t,n){let r=r2(e),i=p?.constrain()(r,t,n);return i&&await _(i),i}return{update:function({noWheelClassName:e,noPanClassName:t,onPaneContextMenu:n,userSelectionActive:r,panOnScroll:i,panOnDrag:u,panOnScrollMode:d,panOnScrollSpeed:f,preventScrolling:_,zoomOnPinch:v,zoomOnScroll:y,zoomOnDoubleClick:b,panActivationKeyPressed:x=!1,zoomActivationKeyPressed:S,lib:C,onTransformChange:w,connectionInProgress:T,paneClickDistance:E,selectionOnDrag:D}){r&&!l.isZoomingOrPanning&&p.on(`zoom`,null);let O=i&&!S&&!r;p.clickDistance(D?1/0:!o0(E)||E<0?0:E);let k=O?l2({zoomPanValues:l,noWheelClassName:e,d3Selection:m,d3Zoom:p,panOnScrollMode:d,panOnScrollSpeed:f,zoomOnPinch:v,onPanZoomStart:o,onPanZoom:a,onPanZoomEnd:s}):u2({noWheelClassName:e,preventScrolling:_,d3ZoomHandler:h});m.on(`wheel.zoom`,k,{passive:!1});let A=d2({zoomPanValues:l,onDraggingChange:c,onPanZoomStart:o});p.on(`start`,A);let j=f2({zoomPanValues:l,panOnDrag:u,onPaneContextMenu:!!n,onPanZoom:a,onTransformChange:w});p.on(`zoom`,j);let M=p2({zoomPanValues:l,panOnDrag:u,panOnScroll:i,onPaneContextMenu:n,onPanZoomEnd:s,onDraggingChange:c});p.on(`end`,M);let ee=m2({panActivationKeyPressed:x,zoomActivationKeyPressed:S,panOnDrag:u,zoomOnScroll:y,panOnScroll:i,zoomOnDoubleClick:b,zoomOnPinch:v,userSelectionActive:r,noPanClassName:t,noWheelClassName:e,lib:C,connectionInProgress:T});p.filter(ee),b?m.on(`dblclick.zoom`,g):m.on(`dblclick.zoom`,null)},destroy:function(){p.on(`zoom`,null),f?.disconnect()},setViewport:async function(e,t){let n=r2(e);return await _(n,t),n},setViewportConstrained:v,getViewport:function(){let e=m?p_(m.node()):{x:0,y:0,k:1};return{x:e.x,y:e.y,zoom:e.k}},scaleTo:async function(e,t){return m?new Promise(n=>{p?.interpolate(t?.interpolate===`linear`?rm:pm).scaleTo(s2(m,t?.duration,t?.ease,()=>n(!0)),e)}):!1},scaleBy:async function(e,t){return m?new Promise(n=>{p?.interpolate(t?.interpolate===`linear`?rm:pm).scaleBy(s2(m,t?.duration,t?.ease,()=>n(!0)),e)}):!1},setScaleExtent:function(e){p?.scaleExtent(e)},setTranslateExtent:function(e){p?.translateExtent(e)},syncViewport:function(e){if(m){let t=r2(e),n=m.property(`__zoom`);(n.k!==e.zoom||n.x!==e.x||n.y!==e.y)&&p?.transform(m,t,null,{sync:!0})}},setClickDistance:function(e){let t=!o0(e)||e<0?0:e;p?.clickDistance(t)}}}var g2;{let e=g2||={};e.Line=`line`,e.Handle=`handle`}function _2({width:e,prevWidth:t,height:n,prevHeight:r,affectsX:i,affectsY:a}){let o=e-t,s=n-r,c=[o>0?1:o<0?-1:0,s>0?1:s<0?-1:0];return o&&i&&(c[0]*=-1),s&&a&&(c[1]*=-1),c}function v2(e){return{isHorizontal:e.includes(`right`)||e.includes(`left`),isVertical:e.includes(`bottom`)||e.includes(`top`),affectsX:e.includes(`left`),affectsY:e.includes(`top`)}}function y2(e,t){return Math.max(0,t-e)}function b2(e,t){return Math.max(0,e-t)}function x2(e,t,n){return Math.max(0,t-e,e-n)}function S2(e,t){return e?!t:t}function C2(e,t,n,r,i,a,o,s){let{affectsX:c,affectsY:l}=t,{isHorizontal:u,isVertical:d}=t,f=u&&d,{xSnapped:p,ySnapped:m}=n,{minWidth:h,maxWidth:g,minHeight:_,maxHeight:v}=r,{x:y,y:b,width:x,height:S,aspectRatio:C}=e,w=Math.floor(u?p-e.pointerX:0),T=Math.floor(d?m-e.pointerY:0),E=x+(c?-w:w),D=S+(l?-T:T),O=-a[0]*x,k=-a[1]*S,A=x2(E,h,g),j=x2(D,_,v);if(o){let e=0,t=0;c&&w<0?e=y2(y+w+O,o[0][0]):!c&&w>0&&(e=b2(y+E+O,o[1][0])),l&&T<0?t=y2(b+T+k,o[0][1]):!l&&T>0&&(t=b2(b+D+k,o[1][1])),A=Math.max(A,e),j=Math.max(j,t)}if(s){let e=0,t=0;c&&w>0?e=b2(y+w,s[0][0]):!c&&w<0&&(e=y2(y+E,s[1][0])),l&&T>0?t=b2(b+T,s[0][1]):!l&&T<0&&(t=y2(b+D,s[1][1])),A=Math.max(A,e),j=Math.max(j,t)}if(i){if(u){let e=x2(E/C,_,v)*C;if(A=Math.max(A,e),o){let e=0;e=!c&&!l||c&&!l&&f?b2(b+k+E/C,o[1][1])*C:y2(b+k+(c?w:-w)/C,o[0][1])*C,A=Math.max(A,e)}if(s){let e=0;e=!c&&!l||c&&!l&&f?y2(b+E/C,s[1][1])*C:b2(b+(c?w:-w)/C,s[0][1])*C,A=Math.max(A,e)}}if(d){let e=x2(D*C,h,g)/C;if(j=Math.max(j,e),o){let e=0;e=!c&&!l||l&&!c&&f?b2(y+D*C+O,o[1][0])/C:y2(y+(l?T:-T)*C+O,o[0][0])/C,j=Math.max(j,e)}if(s){let e=0;e=!c&&!l||l&&!c&&f?y2(y+D*C,s[1][0])/C:b2(y+(l?T:-T)*C,s[0][0])/C,j=Math.max(j,e)}}}T+=T<0?j:-j,w+=w<0?A:-A,i&&(f?E>D*C?T=(S2(c,l)?-w:w)/C:w=(S2(c,l)?-T:T)*C:u?(T=w/C,l=c):(w=T*C,c=l));let M=c?y+w:y,ee=l?b+T:b;return{width:x+(c?-w:w),height:S+(l?-T:T),x:a[0]*w*(c?-1:1)+M,y:a[1]*T*(l?-1:1)+ee}}var w2={width:0,height:0,x:0,y:0},T2={...w2,pointerX:0,pointerY:0,aspectRatio:1};function E2(e,t,n){let r=t.position.x+e.position.x,i=t.position.y+e.position.y,a=e.measured.width??0,o=e.measured.height??0,s=n[0]*a,c=n[1]*o;return[[r-s,i-c],[r+a-s,i+o-c]]}function e4({domNode:e,nodeId:t,getStoreItems:n,onChange:r,onEnd:i}){let a=gu(e),o={controlDirection:v2(`bottom-right`),boundaries:{minWidth:0,minHeight:0,maxWidth:Number.MAX_VALUE,maxHeight:Number.MAX_VALUE},resizeDirection:void 0,keepAspectRatio:!1};return{update:function({controlPosition:e,boundaries:s,keepAspectRatio:c,resizeDirection:l,onResizeStart:u,onResize:d,onResizeEnd:f,shouldResize:p}){let m={...w2},h={...T2};o={boundaries:s,resizeDirection:l,keepAspectRatio:c,controlDirection:v2(e)};let g,_=null,v=[],y,b,x,S=od().on(`start`,e=>{let{nodeLookup:r,transform:i,snapGrid:a,snapToGrid:o,nodeOrigin:s,paneDomNode:c}=n();if(!(g=r.get(t)))return;_=c?.getBoundingClientRect()??null;let{xSnapped:l,ySnapped:d}=S0(e.sourceEvent,{transform:i,snapGrid:a,snapToGrid:o,containerBounds:_});m={width:g.measured.width??0,height:g.measured.height??0,x:g.position.x??0,y:g.position.y??0},h={...m,pointerX:l,pointerY:d,aspectRatio:m.width/m.height},y=void 0,b=h0(g.extent)?g.extent:void 0,g.parentId&&(g.extent===`parent`||g.expandParent)&&(y=r.get(g.parentId)),y&&g.extent===`parent`&&(b=[[0,0],[y.measured.width,y.measured.height]]),v=[],x=void 0;for(let[e,n]of r)if(n.parentId===t&&(v.push({id:e,position:{...n.position},extent:n.extent}),n.extent===`parent`||n.expandParent)){let e=E2(n,g,n.origin??s);x=x?[[Math.min(e[0][0],x[0][0]),Math.min(e[0][1],x[0][1])],[Math.max(e[1][0],x[1][0]),Math.max(e[1][1],x[1][1])]]:e}u?.(e,{...m})}).on(`drag`,e=>{let{transform:t,snapGrid:i,snapToGrid:a,nodeOrigin:s}=n(),c=S0(e.sourceEvent,{transform:t,snapGrid:i,snapToGrid:a,containerBounds:_}),l=[];if(!g)return;let{x:u,y:f,width:S,height:C}=m,w={},T=g.origin??s,{width:E,height:D,x:O,y:k}=C2(h,o.controlDirection,c,o.boundaries,o.keepAspectRatio,T,b,x),A=E!==S,j=D!==C,M=O!==u&&A,ee=k!==f&&j;if(!M&&!ee&&!A&&!j)return;let N={prevValues:{...m},startX:h.x,startY:h.y,childNodes:v.map(e=>({...e,position:{...e.position}}))};if((M||ee||T[0]===1||T[1]===1)&&(w.x=M?O:m.x,w.y=ee?k:m.y,m.x=w.x,m.y=w.y,v.length>0)){let e=O-u,t=k-f;for(let n of v)n.position={x:n.position.x-e+T[0]*(E-S),y:n.position.y-t+T[1]*(D-C)},l.push(n)}if((A||j)&&(w.width=A&&(!o.resizeDirection||o.resizeDirection===`horizontal`)?E:m.width,w.height=j&&(!o.resizeDirection||o.resizeDirection===`vertical`)?D:m.height,m.width=w.width,m.height=w.height),y&&g.expandParent){let e=T[0]*(w.width??0);w.x&&w.x<e&&(m.x=e,h.x-=w.x-e);let t=T[1]*(w.height??0);w.y&&w.y<t&&(m.y=t,h.y-=w.y-t)}let te=_2({width:m.width,prevWidth:S,height:m.height,prevHeight:C,affectsX:o.controlDirection.affectsX,affectsY:o.controlDirection.affectsY}),ne={...m,direction:te};p?.(e,ne)===!1?(m=N.prevValues,h.x=N.startX,h.y=N.startY,v.forEach((e,t)=>{e.position=N.childNodes[t].position})):(d?.(e,ne),r(w,l))}).on(`end`,e=>{f?.(e,{...m}),i?.({...m})});a.call(S)},destroy:function(){a.on(`.drag`,null)}}}var t4=o((e=>{var t=u(),n=typeof Object.is==`function`?Object.is:function(e,t){return e===t&&(e!==0||1/e==1/t)||e!==e&&t!==t},r=t.useState,i=t.useEffect,a=t.useLayoutEffect,o=t.useDebugValue;function s(e){var t=e.getSnapshot;e=e.value;try{var r=t();return!n(e,r)}catch{return!0}}var c=typeof window>`u`||window.document===void 0||window.document.createElement===void 0?function(e,t){return t()}:function(e,t){var n=t(),c=r({inst:{value:n,getSnapshot:t}}),l=c[0].inst,u=c[1];return a(function(){l.value=n,l.getSnapshot=t,s(l)&&u({inst:l})},[e,n,t]),i(function(){return s(l)&&u({inst:l}),e(function(){s(l)&&u({inst:l})})},[e]),o(n),n};e.useSyncExternalStore=t.useSyncExternalStore===void 0?c:t.useSyncExternalStore})),n4=o(((e,t)=>{t.exports=t4()})),r4=o((e=>{var t=u(),n=n4(),r=typeof Object.is==`function`?Object.is:function(e,t){return e===t&&(e!==0||1/e==1/t)||e!==e&&t!==t},i=n.useSyncExternalStore,a=t.useRef,o=t.useEffect,s=t.useMemo,c=t.useDebugValue;e.useSyncExternalStoreWithSelector=function(e,t,n,l,u){var d=a(null);if(d.current===null){var f={hasValue:!1,value:null};d.current=f}else f=d.current;d=s(function(){function e(e){if(!i){if(i=!0,a=e,e=l(e),u!==void 0&&f.hasValue){var t=f.value;if(u(t,e))return o=t}return o=e}if(t=o,r(a,e))return t;var n=l(e);return u!==void 0&&u(t,n)?(a=e,t):(a=e,o=n)}var i=!1,a,o,s=n===void 0?null:n;return[function(){return e(t())},s===null?void 0:function(){return e(s())}]},[t,n,l,u]);var p=i(e,d[0],d[1]);return o(function(){f.hasValue=!0,f.value=p},[p]),c(p),p}})),i4=c(o(((e,t)=>{t.exports=r4()}))(),1),a4=e=>{let t,n=new Set,r=(e,r)=>{let i=typeof e==`function`?e(t):e;if(!Object.is(i,t)){let e=t;t=r??(typeof i!=`object`||!i)?i:Object.assign({},t,i),n.forEach(n=>n(t,e))}},i=()=>t,a={setState:r,getState:i,getInitialState:()=>o,subscribe:e=>(n.add(e),()=>n.delete(e)),destroy:()=>{console.warn("[DEPRECATED] The `destroy` method will be unsupported in a future version. Instead use unsubscribe function returned by subscribe. Everything will be garbage-collected if store is garbage-collected."),n.clear()}},o=t=e(r,i,a);return a},o4=e=>e?a4(e):a4,{useDebugValue:s4}=d.default,{useSyncExternalStoreWithSelector:c4}=i4.default,l4=e=>e;function u4(e,t=l4,n){let r=c4(e.subscribe,e.getState,e.getServerState||e.getInitialState,t,n);return s4(r),r}var d4=(e,t)=>{let n=o4(e),r=(e,r=t)=>u4(n,e,r);return Object.assign(r,n),r},f4=(e,t)=>e?d4(e,t):d4;function p4(e,t){if(Object.is(e,t))return!0;if(typeof e!=`object`||!e||typeof t!=`object`||!t)return!1;if(e instanceof Map&&t instanceof Map){if(e.size!==t.size)return!1;for(let[n,r]of e)if(!Object.is(r,t.get(n)))return!1;return!0}if(e instanceof Set&&t instanceof Set){if(e.size!==t.size)return!1;for(let n of e)if(!t.has(n))return!1;return!0}let n=Object.keys(e);if(n.length!==Object.keys(t).length)return!1;for(let r of n)if(!Object.prototype.hasOwnProperty.call(t,r)||!Object.is(e[r],t[r]))return!1;return!0}en();var m4=f.createContext(null),h4=m4.Provider,g4=C_.error001(`react`);function Z(e,t){let n=f.useContext(m4);if(n===null)throw Error(g4);return u4(n,e,t)}function _4(){let e=f.useContext(m4);if(e===null)throw Error(g4);return f.useMemo(()=>({getState:e.getState,setState:e.setState,subscribe:e.subscribe}),[e])}var v4={display:`none`},y4={position:`absolute`,width:1,height:1,margin:-1,border:0,padding:0,overflow:`hidden`,clip:`rect(0px, 0px, 0px, 0px)`,clipPath:`inset(100%)`},b4=`react-flow__node-desc`,x4=`react-flow__edge-desc`,S4=`react-flow__aria-live`,C4=e=>e.ariaLiveMessage,w4=e=>e.ariaLabelConfig;function T4({rfId:e}){let t=Z(C4);return g.jsx(`div`,{id:`${S4}-${e}`,"aria-live":`assertive`,"aria-atomic":`true`,style:y4,children:t})}function E4({rfId:e,disableKeyboardA11y:t}){let n=Z(w4);return g.jsxs(g.Fragment,{children:[g.jsx(`div`,{id:`${b4}-${e}`,style:v4,children:t?n[`node.a11yDescription.default`]:n[`node.a11yDescription.keyboardDisabled`]}),g.jsx(`div`,{id:`${x4}-${e}`,style:v4,children:n[`edge.a11yDescription.default`]}),!t&&g.jsx(T4,{rfId:e})]})}var e3=f.forwardRef(({position:e=`top-left`,children:t,className:n,style:r,...i},a)=>{let o=`${e}`.split(`-`);return g.jsx(`div`,{className:Es([`react-flow__panel`,n,...o]),style:r,ref:a,...i,children:t})});e3.displayName=`Panel`;var t3=`https://reactflow.dev?utm_source=attribution`;function n3({proOptions:e,position:t=`bottom-right`}){return f.useEffect(()=>{},[]),e?.hideAttribution?null:g.jsx(e3,{position:t,className:`react-flow__attribution`,"data-message":`Please only hide this attribution when you are subscribed to React Flow Pro: ${t3}`,children:g.jsx(`a`,{href:t3,target:`_blank`,rel:`noopener noreferrer`,"aria-label":`React Flow attribution`,children:`React Flow`})})}var r3=e=>{let t=[],n=[];for(let[,n]of e.nodeLookup)n.selected&&t.push(n.internals.userNode);for(let[,t]of e.edgeLookup)t.selected&&n.push(t);return{selectedNodes:t,selectedEdges:n}},i3=e=>e.id;function a3(e,t){return p4(e.selectedNodes.map(i3),t.selectedNodes.map(i3))&&p4(e.selectedEdges.map(i3),t.selectedEdges.map(i3))}function o3({onSelectionChange:e}){let t=_4(),{selectedNodes:n,selectedEdges:r}=Z(r3,a3);return f.useEffect(()=>{let i={nodes:n,edges:r};e?.(i),t.getState().onSelectionChangeHandlers.forEach(e=>e(i))},[n,r,e]),null}var s3=e=>!!e.onSelectionChangeHandlers;function c3({onSelectionChange:e}){let t=Z(s3);return e||t?g.jsx(o3,{onSelectionChange:e}):null}var l3=[0,0],u3={x:0,y:0,zoom:1},d3=[...`nodes.edges.defaultNodes.defaultEdges.onConnect.onConnectStart.onConnectEnd.onClickConnectStart.onClickConnectEnd.nodesDraggable.autoPanOnNodeFocus.nodesConnectable.nodesFocusable.edgesFocusable.edgesReconnectable.elevateNodesOnSelect.elevateEdgesOnSelect.minZoom.maxZoom.nodeExtent.onNodesChange.onEdgesChange.elementsSelectable.connectionMode.snapGrid.snapToGrid.translateExtent.connectOnClick.defaultEdgeOptions.fitView.fitViewOptions.onNodesDelete.onEdgesDelete.onDelete.onNodeDrag.onNodeDragStart.onNodeDragStop.onSelectionDrag.onSelectionDragStart.onSelectionDragStop.onMoveStart.onMove.onMoveEnd.noPanClassName.nodeOrigin.autoPanOnConnect.autoPanOnNodeDrag.onError.connectionRadius.isValidConnection.selectNodesOnDrag.nodeDragThreshold.connectionDragThreshold.onBeforeDelete.debug.autoPanSpeed.ariaLabelConfig.zIndexMode`.split(`.`),`rfId`],f3=e=>({setNodes:e.setNodes,setEdges:e.setEdges,setMinZoom:e.setMinZoom,setMaxZoom:e.setMaxZoom,setTranslateExtent:e.setTranslateExtent,setNodeExtent:e.setNodeExtent,reset:e.reset,setDefaultNodesAndEdges:e.setDefaultNodesAndEdges}),p3={translateExtent:w_,nodeOrigin:l3,minZoom:.5,maxZoom:2,elementsSelectable:!0,noPanClassName:`nopan`,rfId:`1`};function m3(e){let{setNodes:t,setEdges:n,setMinZoom:r,setMaxZoom:i,setTranslateExtent:a,setNodeExtent:o,reset:s,setDefaultNodesAndEdges:c}=Z(f3,p4),l=_4();f.useEffect(()=>(c(e.defaultNodes,e.defaultEdges),()=>{u.current=p3,s()}),[]);let u=f.useRef(p3);return f.useEffect(()=>{for(let s of d3){let c=e[s];c!==u.current[s]&&e[s]!==void 0&&(s===`nodes`?t(c):s===`edges`?n(c):s===`minZoom`?r(c):s===`maxZoom`?i(c):s===`translateExtent`?a(c):s===`nodeExtent`?o(c):s===`ariaLabelConfig`?l.setState({ariaLabelConfig:b0(c)}):s===`fitView`?l.setState({fitViewQueued:c}):s===`fitViewOptions`?l.setState({fitViewOptions:c}):l.setState({[s]:c}))}u.current=e},d3.map(t=>e[t])),null}function h3(){return typeof window>`u`||!window.matchMedia?null:window.matchMedia(`(prefers-color-scheme: dark)`)}function g3(e){let[t,n]=f.useState(e===`system`?null:e);return f.useEffect(()=>{if(e!==`system`){n(e);return}let t=h3(),r=()=>n(t?.matches?`dark`:`light`);return r(),t?.addEventListener(`change`,r),()=>{t?.removeEventListener(`change`,r)}},[e]),t===null?h3()?.matches?`dark`:`light`:t}var _3=typeof document<`u`?document:null;function v3(e=null,t={target:_3,actInsideInputWithModifier:!0}){let[n,r]=f.useState(!1),i=f.useRef(!1),a=f.useRef(new Set([])),[o,s]=f.useMemo(()=>{if(e!==null){let t=(Array.isArray(e)?e:[e]).filter(e=>typeof e==`string`).map(e=>e.replace(/\+/g,`
`).replace(`

`,`
+`).split(`
`));return[t,t.reduce((e,t)=>e.concat(...t),[])]}return[[],[]]},[e]);return f.useEffect(()=>{let n=t?.target??_3,c=t?.actInsideInputWithModifier??!0;if(e!==null){let e=e=>{if(i.current=e.ctrlKey||e.metaKey||e.shiftKey||e.altKey,(!i.current||i.current&&!c)&&E0(e))return!1;let n=b3(e.code,s);if(a.current.add(e[n]),y3(o,a.current,!1)){let n=e.composedPath?.()?.[0]||e.target,a=n?.nodeName===`BUTTON`||n?.nodeName===`A`;t.preventDefault!==!1&&(i.current||!a)&&e.preventDefault(),r(!0)}},l=e=>{let t=b3(e.code,s);y3(o,a.current,!0)?(r(!1),a.current.clear()):a.current.delete(e[t]),e.key===`Meta`&&a.current.clear(),i.current=!1},u=()=>{a.current.clear(),r(!1)};return n?.addEventListener(`keydown`,e),n?.addEventListener(`keyup`,l),window.addEventListener(`blur`,u),window.addEventListener(`contextmenu`,u),()=>{n?.removeEventListener(`keydown`,e),n?.removeEventListener(`keyup`,l),window.removeEventListener(`blur`,u),window.removeEventListener(`contextmenu`,u)}}},[e,r]),n}function y3(e,t,n){return e.filter(e=>n||e.length===t.size).some(e=>e.every(e=>t.has(e)))}function b3(e,t){return t.includes(e)?`code`:`key`}var x3=()=>{let e=_4();return f.useMemo(()=>({zoomIn:async t=>{let{panZoom:n}=e.getState();return n?n.scaleBy(1.2,t):!1},zoomOut:async t=>{let{panZoom:n}=e.getState();return n?n.scaleBy(1/1.2,t):!1},zoomTo:async(t,n)=>{let{panZoom:r}=e.getState();return r?r.scaleTo(t,n):!1},getZoom:()=>e.getState().transform[2],setViewport:async(t,n)=>{let{transform:[r,i,a],panZoom:o}=e.getState();return o?(await o.setViewport({x:t.x??r,y:t.y??i,zoom:t.zoom??a},n),!0):!1},getViewport:()=>{let[t,n,r]=e.getState().transform;return{x:t,y:n,zoom:r}},setCenter:async(t,n,r)=>e.getState().setCenter(t,n,r),fitBounds:async(t,n)=>{let{width:r,height:i,minZoom:a,maxZoom:o,panZoom:s}=e.getState(),c=p0(t,r,i,a,o,n?.padding??.1);return s?(await s.setViewport(c,{duration:n?.duration,ease:n?.ease,interpolate:n?.interpolate}),!0):!1},screenToFlowPosition:(t,n={})=>{let{transform:r,snapGrid:i,snapToGrid:a,domNode:o}=e.getState();if(!o)return t;let{x:s,y:c}=o.getBoundingClientRect(),l={x:t.x-s,y:t.y-c},u=n.snapGrid??i;return l0(l,r,n.snapToGrid??a,u)},flowToScreenPosition:t=>{let{transform:n,domNode:r}=e.getState();if(!r)return t;let{x:i,y:a}=r.getBoundingClientRect(),o=u0(t,n);return{x:o.x+i,y:o.y+a}}}),[])};function S3(e,t){let n=[],r=new Map,i=[];for(let t of e)if(t.type===`add`)i.push(t);else if(t.type===`remove`||t.type===`replace`)r.set(t.id,[t]);else{let e=r.get(t.id);e?e.push(t):r.set(t.id,[t])}for(let e of t){let t=r.get(e.id);if(!t){n.push(e);continue}if(t[0].type===`remove`)continue;if(t[0].type===`replace`){n.push({...t[0].item});continue}let i={...e};for(let e of t)C3(e,i);n.push(i)}return i.length&&i.forEach(e=>{e.index===void 0?n.push({...e.item}):n.splice(e.index,0,{...e.item})}),n}function C3(e,t){switch(e.type){case`select`:t.selected=e.selected;break;case`position`:e.position!==void 0&&(t.position=e.position),e.dragging!==void 0&&(t.dragging=e.dragging);break;case`dimensions`:e.dimensions!==void 0&&(t.measured={...e.dimensions},e.setAttributes&&((e.setAttributes===!0||e.setAttributes===`width`)&&(t.width=e.dimensions.width),e.setAttributes===!0||e.setAttributes===`height`)&&(t.height=e.dimensions.height)),typeof e.resizing==`boolean`&&(t.resizing=e.resizing)}}function w3(e,t){return{id:e,type:`select`,selected:t}}function T3(e,t=new Set){let n=[];for(let[r,i]of e){let e=t.has(r);(i.selected!==void 0||e)&&i.selected!==e&&n.push(w3(i.id,e))}return n}function E3({items:e=[],lookup:t}){let n=[],r=new Map(e.map(e=>[e.id,e]));for(let[r,i]of e.entries()){let e=t.get(i.id),a=e?.internals?.userNode??e;a!==void 0&&a!==i&&n.push({id:i.id,item:i,type:`replace`}),a===void 0&&n.push({item:i,type:`add`,index:r})}for(let[e]of t)r.get(e)===void 0&&n.push({id:e,type:`remove`});return n}function e6(e){return{id:e.id,type:`remove`}}var t6=s0(`React Flow`,`https://reactflow.dev/`);function n6(e,t,n={}){return dv(e,t,{...n,onError:n.onError??t6})}var r6=e=>c1(e),i6=e=>s1(e);function a6(e){return f.forwardRef(e)}var o6=typeof window<`u`?f.useLayoutEffect:f.useEffect;function s6(e){let[t,n]=f.useState(BigInt(0)),[r]=f.useState(()=>c6(()=>n(e=>e+BigInt(1))));return o6(()=>{let t=r.get();t.length&&(e(t),r.reset())},[t]),r}function c6(e){let t=[];return{get:()=>t,reset:()=>{t=[]},push:n=>{t.push(n),e()}}}var Q=f.createContext(null);function l6({children:e}){let t=_4(),n=s6(f.useCallback(e=>{let{nodes:n=[],setNodes:r,hasDefaultNodes:i,onNodesChange:a,nodeLookup:o,fitViewQueued:s,onNodesChangeMiddlewareMap:c}=t.getState(),l=n;for(let t of e)l=typeof t==`function`?t(l):t;let u=E3({items:l,lookup:o});for(let e of c.values())u=e(u);i&&r(l),u.length>0?a?.(u):s&&window.requestAnimationFrame(()=>{let{fitViewQueued:e,nodes:n,setNodes:r}=t.getState();e&&r(n)})},[])),r=s6(f.useCallback(e=>{let{edges:n=[],setEdges:r,hasDefaultEdges:i,onEdgesChange:a,edgeLookup:o}=t.getState(),s=n;for(let t of e)s=typeof t==`function`?t(s):t;i?r(s):a&&a(E3({items:s,lookup:o}))},[])),i=f.useMemo(()=>({nodeQueue:n,edgeQueue:r}),[]);return g.jsx(Q.Provider,{value:i,children:e})}function u6(){let e=f.useContext(Q);if(!e)throw Error(`useBatchContext must be used within a BatchProvider`);return e}var d6=e=>!!e.panZoom;function f6(){let e=x3(),t=_4(),n=u6(),r=Z(d6),i=f.useMemo(()=>{let e=e=>t.getState().nodeLookup.get(e),r=e=>{n.nodeQueue.push(e)},i=e=>{n.edgeQueue.push(e)},a=e=>{let{nodeLookup:n,nodeOrigin:r}=t.getState(),i=r6(e)?e:n.get(e.id),a=i.parentId?v0(i.position,i.measured,i.parentId,n,r):i.position;return e0({...i,position:a,width:i.measured?.width??i.width,height:i.measured?.height??i.height},i.parentId?void 0:r)},o=(e,t,n={replace:!1})=>{r(r=>r.map(r=>{if(r.id===e){let e=typeof t==`function`?t(r):t;return n.replace&&r6(e)?e:{...r,...e}}return r}))},s=(e,t,n={replace:!1})=>{i(r=>r.map(r=>{if(r.id===e){let e=typeof t==`function`?t(r):t;return n.replace&&i6(e)?e:{...r,...e}}return r}))};return{getNodes:()=>t.getState().nodes.map(e=>({...e})),getNode:t=>e(t)?.internals.userNode,getInternalNode:e,getEdges:()=>{let{edges:e=[]}=t.getState();return e.map(e=>({...e}))},getEdge:e=>t.getState().edgeLookup.get(e),setNodes:r,setEdges:i,addNodes:e=>{let t=Array.isArray(e)?e:[e];n.nodeQueue.push(e=>[...e,...t])},addEdges:e=>{let t=Array.isArray(e)?e:[e];n.edgeQueue.push(e=>[...e,...t])},toObject:()=>{let{nodes:e=[],edges:n=[],transform:r}=t.getState(),[i,a,o]=r;return{nodes:e.map(e=>({...e})),edges:n.map(e=>({...e})),viewport:{x:i,y:a,zoom:o}}},deleteElements:async({nodes:e=[],edges:n=[]})=>{let{nodes:r,edges:i,onNodesDelete:a,onEdgesDelete:o,triggerNodeChanges:s,triggerEdgeChanges:c,onDelete:l,onBeforeDelete:u}=t.getState(),{nodes:d,edges:f}=await v1({nodesToRemove:e,edgesToRemove:n,nodes:r,edges:i,onBeforeDelete:u}),p=f.length>0,m=d.length>0;if(p){let e=f.map(e6);o?.(f),c(e)}if(m){let e=d.map(e6);a?.(d),s(e)}return(m||p)&&l?.({nodes:d,edges:f}),{deletedNodes:d,deletedEdges:f}},getIntersectingNodes:(e,n=!0,r)=>{let i=a0(e),o=i?e:a(e),s=r!==void 0;if(!o)return[];let{nodeOrigin:c}=t.getState();return(r||t.getState().nodes).filter(r=>{let a=t.getState().nodeLookup.get(r.id);if(a&&!i&&(r.id===e.id||!a.internals.positionAbsolute))return!1;let l=e0(s?r:a,c),u=i0(l,o);return n&&u>0||u>=l.width*l.height||u>=o.width*o.height})},isNodeIntersecting:(e,t,n=!0)=>{let r=a0(e)?e:a(e);if(!r)return!1;let i=i0(r,t);return n&&i>0||i>=t.width*t.height||i>=r.width*r.height},updateNode:o,updateNodeData:(e,t,n={replace:!1})=>{o(e,e=>{let r=typeof t==`function`?t(e):t;return n.replace?{...e,data:r}:{...e,data:{...e.data,...r}}},n)},updateEdge:s,updateEdgeData:(e,t,n={replace:!1})=>{s(e,e=>{let r=typeof t==`function`?t(e):t;return n.replace?{...e,data:r}:{...e,data:{...e.data,...r}}},n)},getNodesBounds:e=>{let{nodeLookup:n,nodeOrigin:r}=t.getState();return d1(e,{nodeLookup:n,nodeOrigin:r})},getHandleConnections:({type:e,id:n,nodeId:r})=>Array.from(t.getState().connectionLookup.get(`${r}-${e}${n?`-${n}`:``}`)?.values()??[]),getNodeConnections:({type:e,handleId:n,nodeId:r})=>Array.from(t.getState().connectionLookup.get(`${r}${e?n?`-${e}-${n}`:`-${e}`:``}`)?.values()??[]),fitView:async e=>{let r=t.getState().fitViewResolver??function(){let e,t;return{promise:new Promise((n,r)=>{e=n,t=r}),resolve:e,reject:t}}();return t.setState({fitViewQueued:!0,fitViewOptions:e,fitViewResolver:r}),n.nodeQueue.push(e=>[...e]),r.promise}}},[]);return f.useMemo(()=>({...i,...e,viewportInitialized:r}),[r])}var p6=e=>e.selected,m6=typeof window<`u`?window:void 0;function h6({deleteKeyCode:e,multiSelectionKeyCode:t}){let n=_4(),{deleteElements:r}=f6(),i=v3(e,{actInsideInputWithModifier:!1}),a=v3(t,{target:m6});f.useEffect(()=>{if(i){let{edges:e,nodes:t}=n.getState();r({nodes:t.filter(p6),edges:e.filter(p6)}),n.setState({nodesSelectionActive:!1})}},[i]),f.useEffect(()=>{n.setState({multiSelectionActive:a})},[a])}function g6(e){let t=_4();f.useEffect(()=>{let n=()=>{if(!e.current||!(e.current.checkVisibility?.()??!0))return!1;let n=C0(e.current);(n.height===0||n.width===0)&&t.getState().onError?.(`004`,C_.error004()),t.setState({width:n.width||500,height:n.height||500})};if(e.current){n(),window.addEventListener(`resize`,n);let t=new ResizeObserver(()=>n());return t.observe(e.current),()=>{window.removeEventListener(`resize`,n),t.disconnect()}}},[])}var _6={position:`absolute`,width:`100%`,height:`100%`,top:0,left:0},v6=e=>({userSelectionActive:e.userSelectionActive,lib:e.lib,connectionInProgress:e.connection.inProgress});function y6({onPaneContextMenu:e,zoomOnScroll:t=!0,zoomOnPinch:n=!0,panOnScroll:r=!1,panActivationKeyPressed:i,panOnScrollSpeed:a=.5,panOnScrollMode:o=t1.Free,zoomOnDoubleClick:s=!0,panOnDrag:c=!0,defaultViewport:l,translateExtent:u,minZoom:d,maxZoom:p,zoomActivationKeyCode:m,preventScrolling:h=!0,children:_,noWheelClassName:v,noPanClassName:y,onViewportChange:b,isControlledViewport:x,paneClickDistance:S,selectionOnDrag:C}){let w=_4(),T=f.useRef(null),{userSelectionActive:E,lib:D,connectionInProgress:O}=Z(v6,p4),k=v3(m),A=f.useRef();g6(T);let j=f.useCallback(e=>{b?.({x:e[0],y:e[1],zoom:e[2]}),x||w.setState({transform:e})},[b,x]);return f.useEffect(()=>{if(T.current){A.current=h2({domNode:T.current,minZoom:d,maxZoom:p,translateExtent:u,viewport:l,onDraggingChange:e=>w.setState(t=>t.paneDragging===e?t:{paneDragging:e}),onPanZoomStart:(e,t)=>{let{onViewportChangeStart:n,onMoveStart:r}=w.getState();r?.(e,t),n?.(t)},onPanZoom:(e,t)=>{let{onViewportChange:n,onMove:r}=w.getState();r?.(e,t),n?.(t)},onPanZoomEnd:(e,t)=>{let{onViewportChangeEnd:n,onMoveEnd:r}=w.getState();r?.(e,t),n?.(t)}});let{x:e,y:t,zoom:n}=A.current.getViewport();return w.setState({panZoom:A.current,transform:[e,t,n],domNode:T.current.closest(`.react-flow`)}),()=>{A.current?.destroy()}}},[]),f.useEffect(()=>{A.current?.update({onPaneContextMenu:e,zoomOnScroll:t,zoomOnPinch:n,panOnScroll:r,panActivationKeyPressed:i,panOnScrollSpeed:a,panOnScrollMode:o,zoomOnDoubleClick:s,panOnDrag:c,zoomActivationKeyPressed:k,preventScrolling:h,noPanClassName:y,userSelectionActive:E,noWheelClassName:v,lib:D,onTransformChange:j,connectionInProgress:O,selectionOnDrag:C,paneClickDistance:S})},[e,t,n,r,i,a,o,s,c,k,h,y,E,v,D,j,O,C,S]),g.jsx(`div`,{className:`react-flow__renderer`,ref:T,style:_6,children:_})}var b6=e=>({userSelectionActive:e.userSelectionActive,userSelectionRect:e.userSelectionRect});function x6(){let{userSelectionActive:e,userSelectionRect:t}=Z(b6,p4);return e&&t?g.jsx(`div`,{className:`react-flow__selection react-flow__container`,style:{width:t.width,height:t.height,transform:`translate(${t.x}px, ${t.y}px)`}}):null}var $=(e,t)=>n=>{n.target===t.current&&e?.(n)},S6=e=>({userSelectionActive:e.userSelectionActive,elementsSelectable:e.elementsSelectable,dragging:e.paneDragging,panBy:e.panBy,autoPanSpeed:e.autoPanSpeed});function C6({isSelecting:e,selectionKeyPressed:t,selectionMode:n=n1.Full,panOnDrag:r,autoPanOnSelection:i,paneClickDistance:a,selectionOnDrag:o,onSelectionStart:s,onSelectionEnd:c,onPaneClick:l,onPaneContextMenu:u,onPaneScroll:d,onPaneMouseEnter:p,onPaneMouseMove:m,onPaneMouseLeave:h,children:_}){let v=f.useRef(0),y=_4(),{userSelectionActive:b,elementsSelectable:x,dragging:S,panBy:C,autoPanSpeed:w}=Z(S6,p4),T=x&&(e||b),E=f.useRef(null),D=f.useRef(),O=f.useRef(new Set),k=f.useRef(new Set),A=f.useRef(!1),j=f.useRef(!1),M=f.useRef({x:0,y:0}),ee=f.useRef(!1),N=e=>{if(j.current||A.current||y.getState().connection.inProgress){j.current=!1,A.current=!1;return}let{connectionClickStartHandle:t,connection:n,onClickConnectEnd:r,resetSelectedElements:i}=y.getState();if(t){let t=structuredClone(n);delete t.inProgress,t.toPosition=t.toHandle?t.toHandle.position:null,r?.(e.nativeEvent,t),y.setState({connectionClickStartHandle:null})}l?.(e),i(),y.setState({nodesSelectionActive:!1})},te=e=>{Array.isArray(r)&&r?.includes(2)?e.preventDefault():u?.(e)},ne=d?e=>d(e):void 0,P=e=>{j.current&&=(e.stopPropagation(),!1)},re=n=>{if(n.pointerType===`touch`&&r!==!1&&!t)return;let{domNode:i,transform:a}=y.getState();if(D.current=i?.getBoundingClientRect(),!D.current)return;let s=n.target===E.current;if(!s&&n.target.closest(`.nokey`)||!e||!(o&&s||t)||n.button!==0||!n.isPrimary)return;n.target?.setPointerCapture?.(n.pointerId),j.current=!1;let{x:c,y:l}=K(n.nativeEvent,D.current),u=l0({x:c,y:l},a);y.setState({userSelectionRect:{width:0,height:0,startX:u.x,startY:u.y,x:c,y:l}}),s||(n.stopPropagation(),n.preventDefault())};function ie(e,t){let{userSelectionRect:r}=y.getState();if(!r)return;let{transform:i,nodeLookup:a,edgeLookup:o,connectionLookup:s,triggerNodeChanges:c,triggerEdgeChanges:l,defaultEdgeOptions:u}=y.getState(),d={x:r.startX,y:r.startY},{x:f,y:p}=u0(d,i),m={startX:d.x,startY:d.y,x:e<f?e:f,y:t<p?t:p,width:Math.abs(e-f),height:Math.abs(t-p)},h=O.current,g=k.current;O.current=new Set(p1(a,m,i,n===n1.Partial,!0).map(e=>e.id)),k.current=new Set;let _=u?.selectable??!0;for(let e of O.current){let t=s.get(e);if(t)for(let{edgeId:e}of t.values()){let t=o.get(e);t&&(t.selectable??_)&&k.current.add(e)}}y0(h,O.current)||c(T3(a,O.current)),y0(g,k.current)||l(T3(o,k.current)),y.setState({userSelectionRect:m,userSelectionActive:!0,nodesSelectionActive:!1})}function F(){if(!i||!D.current)return;let[e,t]=C1(M.current,D.current,w);C({x:e,y:t}).then(e=>{if(!j.current||!e){v.current=requestAnimationFrame(F);return}let{x:t,y:n}=M.current;ie(t,n),v.current=requestAnimationFrame(F)})}let ae=()=>{cancelAnimationFrame(v.current),v.current=0,ee.current=!1};f.useEffect(()=>()=>ae(),[]);let oe=e=>{let{userSelectionRect:n,transform:r,resetSelectedElements:i}=y.getState();if(!D.current||!n)return;let{x:o,y:c}=K(e.nativeEvent,D.current);M.current={x:o,y:c};let l=u0({x:n.startX,y:n.startY},r);if(!j.current){let n=t?0:a;if(Math.hypot(o-l.x,c-l.y)<=n)return;i(),s?.(e)}j.current=!0,ee.current||=(F(),!0),ie(o,c)},se=e=>{T?e.button===0&&(e.target?.releasePointerCapture?.(e.pointerId),!b&&e.target===E.current&&y.getState().userSelectionRect&&N?.(e),y.setState({userSelectionActive:!1,userSelectionRect:null}),j.current&&(c?.(e),y.setState({nodesSelectionActive:O.current.size>0})),ae()):e.target===E.current&&y.getState().connection.inProgress&&(A.current=!0)},ce=e=>{e.target?.releasePointerCapture?.(e.pointerId),ae()},le=r===!0||Array.isArray(r)&&r.includes(0);return g.jsxs(`div`,{className:Es([`react-flow__pane`,{draggable:le,dragging:S,selection:e}]),onClick:T?void 0:$(N,E),onContextMenu:$(te,E),onWheel:$(ne,E),onPointerEnter:T?void 0:p,onPointerMove:T?oe:m,onPointerUp:se,onPointerCancel:T?ce:void 0,onPointerDownCapture:T?re:void 0,onClickCapture:T?P:void 0,onPointerLeave:h,ref:E,style:_6,children:[_,g.jsx(x6,{})]})}function w6({id:e,store:t,unselect:n=!1,nodeRef:r}){let{addSelectedNodes:i,unselectNodesAndEdges:a,multiSelectionActive:o,nodeLookup:s,onError:c}=t.getState(),l=s.get(e);l?(t.setState({nodesSelectionActive:!1}),l.selected?(n||l.selected&&o)&&(a({nodes:[l],edges:[]}),requestAnimationFrame(()=>r?.current?.blur())):i([e])):c?.(`012`,C_.error012(e))}function T6({nodeRef:e,disabled:t=!1,noDragClassName:n,handleSelector:r,nodeId:i,isSelectable:a,nodeClickDistance:o}){let s=_4(),[c,l]=f.useState(!1),u=f.useRef();return f.useEffect(()=>{if(!t)return u.current=q({getStoreItems:()=>s.getState(),onNodeMouseDown:t=>{w6({id:t,store:s,nodeRef:e})},onDragStart:()=>{l(!0)},onDragStop:()=>{l(!1)}}),()=>{u.current?.destroy(),u.current=void 0}},[t,s,e]),f.useEffect(()=>{!t&&e.current&&u.current&&u.current.update({noDragClassName:n,handleSelector:r,domNode:e.current,isSelectable:a,nodeId:i,nodeClickDistance:o})},[n,r,t,a,e,i,o]),c}var E6=e=>t=>t.selected&&(t.draggable||e&&t.draggable===void 0);function eb(){let e=_4();return f.useCallback(t=>{let{nodeExtent:n,snapToGrid:r,snapGrid:i,nodesDraggable:a,onError:o,updateNodePositions:s,nodeLookup:c,nodeOrigin:l}=e.getState(),u=new Map,d=E6(a),f=r?i[0]:5,p=r?i[1]:5,m=t.direction.x*f*t.factor,h=t.direction.y*p*t.factor;for(let[,e]of c){if(!d(e))continue;let t={x:e.internals.positionAbsolute.x+m,y:e.internals.positionAbsolute.y+h};r&&(t=c0(t,i));let{position:a,positionAbsolute:s}=_1({nodeId:e.id,nextPosition:t,nodeLookup:c,nodeExtent:n,nodeOrigin:l,onError:o});e.position=a,e.internals.positionAbsolute=s,u.set(e.id,e)}s(u)},[])}var tb=f.createContext(null),nb=tb.Provider;tb.Consumer;var rb=()=>f.useContext(tb),ib=e=>({connectOnClick:e.connectOnClick,noPanClassName:e.noPanClassName,rfId:e.rfId}),ab=f.createContext(null);function ob({children:e}){let t=Z(ib,p4);return g.jsx(ab.Provider,{value:t,children:e})}function sb(){let e=f.useContext(ab);if(!e)throw Error(`useHandleConfig must be used within a HandleConfigProvider`);return e}var cb={connectingFrom:!1,connectingTo:!1,clickConnecting:!1,isPossibleEndHandle:!0,connectionInProcess:!1,clickConnectionInProcess:!1,valid:!1},lb=(e,t,n)=>r=>{let{connectionClickStartHandle:i,connectionMode:a,connection:o}=r,{fromHandle:s,toHandle:c,isValid:l}=o;if(!s&&!i)return cb;let u=c?.nodeId===e&&c?.id===t&&c?.type===n;return{connectingFrom:s?.nodeId===e&&s?.id===t&&s?.type===n,connectingTo:u,clickConnecting:i?.nodeId===e&&i?.id===t&&i?.type===n,isPossibleEndHandle:a===e1.Strict?s?.type!==n:e!==s?.nodeId||t!==s?.id,connectionInProcess:!!s,clickConnectionInProcess:!!i,valid:u&&l}},ub=f.memo(a6(function({type:e=`source`,position:t=G.Top,isValidConnection:n,isConnectable:r=!0,isConnectableStart:i=!0,isConnectableEnd:a=!0,id:o,onConnect:s,children:c,className:l,onMouseDown:u,onTouchStart:d,...f},p){let m=o||null,h=e===`target`,_=_4(),v=rb(),{connectOnClick:y,noPanClassName:b,rfId:x}=sb(),{connectingFrom:S,connectingTo:C,clickConnecting:w,isPossibleEndHandle:T,connectionInProcess:E,clickConnectionInProcess:D,valid:O}=Z(lb(v,m,e),p4);v||_.getState().onError?.(`010`,C_.error010());let k=e=>{let{defaultEdgeOptions:t,onConnect:n,hasDefaultEdges:r}=_.getState(),i={...t,...e};if(r){let{edges:e,setEdges:t,onError:n}=_.getState();t(n6(i,e,{onError:n}))}n?.(i),s?.(i)},A=e=>{if(!v)return;let t=ev(e.nativeEvent);if(i&&(t&&e.button===0||!t)){let t=_.getState();e2.onPointerDown(e.nativeEvent,{handleDomNode:e.currentTarget,autoPanOnConnect:t.autoPanOnConnect,connectionMode:t.connectionMode,connectionRadius:t.connectionRadius,domNode:t.domNode,nodeLookup:t.nodeLookup,lib:t.lib,isTarget:h,handleId:m,nodeId:v,flowId:t.rfId,panBy:t.panBy,cancelConnection:t.cancelConnection,onConnectStart:t.onConnectStart,onConnectEnd:(...e)=>_.getState().onConnectEnd?.(...e),updateConnection:t.updateConnection,onConnect:k,isValidConnection:n||((...e)=>_.getState().isValidConnection?.(...e)??!0),getTransform:()=>_.getState().transform,getFromHandle:()=>_.getState().connection.fromHandle,autoPanSpeed:t.autoPanSpeed,dragThreshold:t.connectionDragThreshold})}t?u?.(e):d?.(e)};return g.jsx(`div`,{"data-handleid":m,"data-nodeid":v,"data-handlepos":t,"data-id":`${x}-${v}-${m}-${e}`,className:Es([`react-flow__handle`,`react-flow__handle-${t}`,`nodrag`,b,l,{source:!h,target:h,connectable:r,connectablestart:i,connectableend:a,clickconnecting:w,connectingfrom:S,connectingto:C,valid:O,connectionindicator:r&&(!E||T)&&(E||D?a:i)}]),onMouseDown:A,onTouchStart:A,onClick:y?t=>{let{onClickConnectStart:r,onClickConnectEnd:a,connectionClickStartHandle:o,connectionMode:s,isValidConnection:c,lib:l,rfId:u,nodeLookup:d,connection:f}=_.getState();if(!v||!o&&!i)return;if(!o){r?.(t.nativeEvent,{nodeId:v,handleId:m,handleType:e}),_.setState({connectionClickStartHandle:{nodeId:v,type:e,id:m}});return}let p=w0(t.target),h=n||c,{connection:g,isValid:y}=e2.isValid(t.nativeEvent,{handle:{nodeId:v,id:m,type:e},connectionMode:s,fromNodeId:o.nodeId,fromHandleId:o.id||null,fromType:o.type,isValidConnection:h,flowId:u,doc:p,lib:l,nodeLookup:d});y&&g&&k(g);let b=structuredClone(f);delete b.inProgress,b.toPosition=b.toHandle?b.toHandle.position:null,a?.(t,b),_.setState({connectionClickStartHandle:null})}:void 0,ref:p,...f,children:c})})),db={ArrowUp:{x:0,y:-1},ArrowDown:{x:0,y:1},ArrowLeft:{x:-1,y:0},ArrowRight:{x:1,y:0}},fb={input:function({data:e,isConnectable:t,sourcePosition:n=G.Bottom}){return g.jsxs(g.Fragment,{children:[e?.label,g.jsx(ub,{type:`source`,position:n,isConnectable:t})]})},default:function({data:e,isConnectable:t,targetPosition:n=G.Top,sourcePosition:r=G.Bottom}){return g.jsxs(g.Fragment,{children:[g.jsx(ub,{type:`target`,position:n,isConnectable:t}),e?.label,g.jsx(ub,{type:`source`,position:r,isConnectable:t})]})},output:function({data:e,isConnectable:t,targetPosition:n=G.Top}){return g.jsxs(g.Fragment,{children:[g.jsx(ub,{type:`target`,position:n,isConnectable:t}),e?.label]})},group:function(){return null}};function pb(e){return e.internals.handleBounds===void 0?{width:e.width??e.initialWidth??e.style?.width,height:e.height??e.initialHeight??e.style?.height}:{width:e.width??e.style?.width,height:e.height??e.style?.height}}var mb=e=>{let{width:t,height:n,x:r,y:i}=f1(e.nodeLookup,{filter:e=>!!e.selected});return{width:o0(t)?t:null,height:o0(n)?n:null,userSelectionActive:e.userSelectionActive,transformString:`translate(${e.transform[0]}px,${e.transform[1]}px) scale(${e.transform[2]}) translate(${r}px,${i}px)`}};function hb({onSelectionContextMenu:e,noPanClassName:t,disableKeyboardA11y:n}){let r=_4(),{width:i,height:a,transformString:o,userSelectionActive:s}=Z(mb,p4),c=eb(),l=f.useRef(null);f.useEffect(()=>{n||l.current?.focus({preventScroll:!0})},[n]);let u=!s&&i!==null&&a!==null;if(T6({nodeRef:l,disabled:!u}),!u)return null;let d=e?t=>{e(t,r.getState().nodes.filter(e=>e.selected))}:void 0;return g.jsx(`div`,{className:Es([`react-flow__nodesselection`,`react-flow__container`,t]),style:{transform:o},children:g.jsx(`div`,{ref:l,className:`react-flow__nodesselection-rect`,onContextMenu:d,tabIndex:n?void 0:-1,onKeyDown:n?void 0:e=>{Object.prototype.hasOwnProperty.call(db,e.key)&&(e.preventDefault(),c({direction:db[e.key],factor:e.shiftKey?4:1}))},style:{width:i,height:a}})})}var gb=typeof window<`u`?window:void 0,_b=e=>({nodesSelectionActive:e.nodesSelectionActive,userSelectionActive:e.userSelectionActive});function vb({children:e,onPaneClick:t,onPaneMouseEnter:n,onPaneMouseMove:r,onPaneMouseLeave:i,onPaneContextMenu:a,onPaneScroll:o,paneClickDistance:s,deleteKeyCode:c,selectionKeyCode:l,selectionOnDrag:u,selectionMode:d,onSelectionStart:f,onSelectionEnd:p,multiSelectionKeyCode:m,panActivationKeyCode:h,zoomActivationKeyCode:_,elementsSelectable:v,zoomOnScroll:y,zoomOnPinch:b,panOnScroll:x,panOnScrollSpeed:S,panOnScrollMode:C,zoomOnDoubleClick:w,panOnDrag:T,autoPanOnSelection:E,defaultViewport:D,translateExtent:O,minZoom:k,maxZoom:A,preventScrolling:j,onSelectionContextMenu:M,noWheelClassName:ee,noPanClassName:N,disableKeyboardA11y:te,onViewportChange:ne,isControlledViewport:P}){let{nodesSelectionActive:re,userSelectionActive:ie}=Z(_b,p4),F=v3(l,{target:gb}),ae=v3(h,{target:gb}),oe=ae||T,se=ae||x,ce=u&&oe!==!0,le=F||ie||ce;return h6({deleteKeyCode:c,multiSelectionKeyCode:m}),g.jsx(y6,{onPaneContextMenu:a,elementsSelectable:v,zoomOnScroll:y,zoomOnPinch:b,panOnScroll:se,panActivationKeyPressed:ae,panOnScrollSpeed:S,panOnScrollMode:C,zoomOnDoubleClick:w,panOnDrag:!F&&oe,defaultViewport:D,translateExtent:O,minZoom:k,maxZoom:A,zoomActivationKeyCode:_,preventScrolling:j,noWheelClassName:ee,noPanClassName:N,onViewportChange:ne,isControlledViewport:P,paneClickDistance:s,selectionOnDrag:ce,children:g.jsxs(C6,{onSelectionStart:f,onSelectionEnd:p,onPaneClick:t,onPaneMouseEnter:n,onPaneMouseMove:r,onPaneMouseLeave:i,onPaneContextMenu:a,onPaneScroll:o,panOnDrag:oe,autoPanOnSelection:E,isSelecting:!!le,selectionMode:d,selectionKeyPressed:F,paneClickDistance:s,selectionOnDrag:ce,children:[e,re&&g.jsx(hb,{onSelectionContextMenu:M,noPanClassName:N,disableKeyboardA11y:te})]})})}vb.displayName=`FlowRenderer`;var yb=f.memo(vb),bb=e=>t=>e?p1(t.nodeLookup,{x:0,y:0,width:t.width,height:t.height},t.transform,!0).map(e=>e.id):Array.from(t.nodeLookup.keys()),xb=e=>e.updateNodeInternals;function Sb(){let e=Z(xb),[t]=f.useState(()=>typeof ResizeObserver>`u`?null:new ResizeObserver(t=>{let n=new Map;t.forEach(e=>{let t=e.target.getAttribute(`data-id`);n.set(t,{id:t,nodeElement:e.target,force:!0})}),e(n)}));return f.useEffect(()=>()=>{t?.disconnect()},[t]),t}function Cb({node:e,nodeType:t,hasDimensions:n,resizeObserver:r}){let i=_4(),a=f.useRef(null),o=f.useRef(null),s=f.useRef(e.sourcePosition),c=f.useRef(e.targetPosition),l=f.useRef(t),u=n&&!!e.internals.handleBounds;return f.useEffect(()=>{!a.current||e.hidden||u&&o.current===a.current||(o.current&&r?.unobserve(o.current),r?.observe(a.current),o.current=a.current)},[u,e.hidden]),f.useEffect(()=>()=>{o.current&&=(r?.unobserve(o.current),null)},[]),f.useEffect(()=>{if(a.current){let n=l.current!==t,r=s.current!==e.sourcePosition,o=c.current!==e.targetPosition;(n||r||o)&&(l.current=t,s.current=e.sourcePosition,c.current=e.targetPosition,i.getState().updateNodeInternals(new Map([[e.id,{id:e.id,nodeElement:a.current,force:!0}]])))}},[e.id,t,e.sourcePosition,e.targetPosition]),a}var wb=f.memo(function({id:e,onClick:t,onMouseEnter:n,onMouseMove:r,onMouseLeave:i,onContextMenu:a,onDoubleClick:o,nodesDraggable:s,elementsSelectable:c,nodesConnectable:l,nodesFocusable:u,resizeObserver:d,noDragClassName:f,noPanClassName:p,disableKeyboardA11y:m,rfId:h,nodeTypes:_,nodeClickDistance:v,onError:y}){let{node:b,internals:x,isParent:S}=Z(t=>{let n=t.nodeLookup.get(e),r=t.parentLookup.has(e);return{node:n,internals:n.internals,isParent:r}},p4),C=b.type||`default`,w=_?.[C]||fb[C];w===void 0&&(y?.(`003`,C_.error003(C)),C=`default`,w=_?.default||fb.default);let T=!!(b.draggable||s&&b.draggable===void 0),E=!!(b.selectable||c&&b.selectable===void 0),D=!!(b.connectable||l&&b.connectable===void 0),O=!!(b.focusable||u&&b.focusable===void 0),k=_4(),A=_0(b),j=Cb({node:b,nodeType:C,hasDimensions:A,resizeObserver:d}),M=T6({nodeRef:j,disabled:b.hidden||!T,noDragClassName:f,handleSelector:b.dragHandle,nodeId:e,isSelectable:E,nodeClickDistance:v}),ee=eb();if(b.hidden)return null;let N=g0(b),te=pb(b),ne=E||T||t||n||r||i,P=n?e=>n(e,{...x.userNode}):void 0,re=r?e=>r(e,{...x.userNode}):void 0,ie=i?e=>i(e,{...x.userNode}):void 0,F=a?e=>a(e,{...x.userNode}):void 0,ae=o?e=>o(e,{...x.userNode}):void 0,oe=n=>{let{selectNodesOnDrag:r,nodeDragThreshold:i}=k.getState();E&&(!r||!T||i>0)&&w6({id:e,store:k,nodeRef:j}),t&&t(n,{...x.userNode})},se=t=>{if(!(E0(t.nativeEvent)||m)){if(T_.includes(t.key)&&E){let n=t.key===`Escape`;w6({id:e,store:k,unselect:n,nodeRef:j})}else if(T&&b.selected&&Object.prototype.hasOwnProperty.call(db,t.key)){t.preventDefault();let{ariaLabelConfig:e}=k.getState();k.setState({ariaLiveMessage:e[`node.a11yDescription.ariaLiveMessage`]({direction:t.key.replace(`Arrow`,``).toLowerCase(),x:~~x.positionAbsolute.x,y:~~x.positionAbsolute.y})}),ee({direction:db[t.key],factor:t.shiftKey?4:1})}}},ce=()=>{if(m||!j.current?.matches(`:focus-visible`))return;let{transform:t,width:n,height:r,autoPanOnNodeFocus:i,setCenter:a}=k.getState();i&&(p1(new Map([[e,b]]),{x:0,y:0,width:n,height:r},t,!0).length>0||a(b.position.x+N.width/2,b.position.y+N.height/2,{zoom:t[2]}))};return g.jsx(`div`,{className:Es([`react-flow__node`,`react-flow__node-${C}`,{[p]:T},b.className,{selected:b.selected,selectable:E,parent:S,draggable:T,dragging:M}]),ref:j,style:{zIndex:x.z,transform:`translate(${x.positionAbsolute.x}px,${x.positionAbsolute.y}px)`,pointerEvents:ne?`all`:`none`,visibility:A?`visible`:`hidden`,...b.style,...te},"data-id":e,"data-testid":`rf__node-${e}`,onMouseEnter:P,onMouseMove:re,onMouseLeave:ie,onContextMenu:F,onClick:oe,onDoubleClick:ae,onKeyDown:O?se:void 0,tabIndex:O?0:void 0,onFocus:O?ce:void 0,role:b.ariaRole??(O?`group`:void 0),"aria-roledescription":`node`,"aria-describedby":m?void 0:`${b4}-${h}`,"aria-label":b.ariaLabel,...b.domAttributes,children:g.jsx(nb,{value:e,children:g.jsx(w,{id:e,data:b.data,type:C,positionAbsoluteX:x.positionAbsolute.x,positionAbsoluteY:x.positionAbsolute.y,selected:b.selected??!1,selectable:E,draggable:T,deletable:b.deletable??!0,isConnectable:D,sourcePosition:b.sourcePosition,targetPosition:b.targetPosition,dragging:M,dragHandle:b.dragHandle,zIndex:x.z,parentId:b.parentId,...N})})})}),Tb=e=>({nodesConnectable:e.nodesConnectable,nodesFocusable:e.nodesFocusable,elementsSelectable:e.elementsSelectable,onError:e.onError});function Eb(e){var t;let{nodesConnectable:n,nodesFocusable:r,elementsSelectable:i,onError:a}=Z(Tb,p4),o=(t=e.onlyRenderVisibleElements,Z(f.useCallback(bb(t),[t]),p4)),s=Sb();return g.jsx(`div`,{className:`react-flow__nodes`,style:_6,children:o.map(t=>g.jsx(wb,{id:t,nodeTypes:e.nodeTypes,nodeExtent:e.nodeExtent,onClick:e.onNodeClick,onMouseEnter:e.onNodeMouseEnter,onMouseMove:e.onNodeMouseMove,onMouseLeave:e.onNodeMouseLeave,onContextMenu:e.onNodeContextMenu,onDoubleClick:e.onNodeDoubleClick,noDragClassName:e.noDragClassName,noPanClassName:e.noPanClassName,rfId:e.rfId,disableKeyboardA11y:e.disableKeyboardA11y,resizeObserver:s,nodesDraggable:e.nodesDraggable??!0,nodesConnectable:n,nodesFocusable:r,elementsSelectable:i,nodeClickDistance:e.nodeClickDistance,onError:a},t))})}Eb.displayName=`NodeRenderer`;var e8=f.memo(Eb);function t8(e){return Z(f.useCallback(t=>{if(!e)return t.edges.map(e=>e.id);let n=[];if(t.width&&t.height)for(let e of t.edges){let r=t.nodeLookup.get(e.source),i=t.nodeLookup.get(e.target);r&&i&&cv({sourceNode:r,targetNode:i,width:t.width,height:t.height,transform:t.transform})&&n.push(e.id)}return n},[e]),p4)}var n8=({color:e=`none`,strokeWidth:t=1})=>{let n={strokeWidth:t,...e&&{stroke:e}};return g.jsx(`polyline`,{className:`arrow`,style:n,strokeLinecap:`round`,fill:`none`,strokeLinejoin:`round`,points:`-5,-4 0,0 -5,4`})},r8=({color:e=`none`,strokeWidth:t=1})=>{let n={strokeWidth:t,...e&&{stroke:e,fill:e}};return g.jsx(`polyline`,{className:`arrowclosed`,style:n,strokeLinecap:`round`,strokeLinejoin:`round`,points:`-5,-4 0,0 -5,4 -5,-4`})},i8={[a1.Arrow]:n8,[a1.ArrowClosed]:r8},a8=({id:e,type:t,color:n,width:r=12.5,height:i=12.5,markerUnits:a=`strokeWidth`,strokeWidth:o,orient:s=`auto-start-reverse`})=>{let c=function(e){let t=_4();return f.useMemo(()=>Object.prototype.hasOwnProperty.call(i8,e)?i8[e]:(t.getState().onError?.(`009`,C_.error009(e)),null),[e])}(t);return c?g.jsx(`marker`,{className:`react-flow__arrowhead`,id:e,markerWidth:`${r}`,markerHeight:`${i}`,viewBox:`-10 -10 20 20`,markerUnits:a,orient:s,refX:`0`,refY:`0`,children:g.jsx(c,{color:n,strokeWidth:o})}):null},o8=({defaultColor:e,rfId:t})=>{let n=Z(e=>e.edges),r=Z(e=>e.defaultEdgeOptions),i=f.useMemo(()=>Ev(n,{id:t,defaultColor:e,defaultMarkerStart:r?.markerStart,defaultMarkerEnd:r?.markerEnd}),[n,r,t,e]);return i.length?g.jsx(`svg`,{className:`react-flow__marker`,"aria-hidden":`true`,children:g.jsx(`defs`,{children:i.map(e=>g.jsx(a8,{id:e.id,type:e.type,color:e.color,width:e.width,height:e.height,markerUnits:e.markerUnits,strokeWidth:e.strokeWidth,orient:e.orient},e.id))})}):null};o8.displayName=`MarkerDefinitions`;var s8=f.memo(o8);function c8({x:e,y:t,label:n,labelStyle:r,labelShowBg:i=!0,labelBgStyle:a,labelBgPadding:o=[2,4],labelBgBorderRadius:s=2,children:c,className:l,...u}){let[d,p]=f.useState({x:1,y:0,width:0,height:0}),m=Es([`react-flow__edge-textwrapper`,l]),h=f.useRef(null);return f.useEffect(()=>{if(h.current){let e=h.current.getBBox();p({x:e.x,y:e.y,width:e.width,height:e.height})}},[n]),n?g.jsxs(`g`,{transform:`translate(${e-d.width/2} ${t-d.height/2})`,className:m,visibility:d.width?`visible`:`hidden`,...u,children:[i&&g.jsx(`rect`,{width:d.width+2*o[0],x:-o[0],y:-o[1],height:d.height+2*o[1],className:`react-flow__edge-textbg`,style:a,rx:s,ry:s}),g.jsx(`text`,{className:`react-flow__edge-text`,y:d.height/2,dy:`0.3em`,ref:h,style:r,children:n}),c]}):null}c8.displayName=`EdgeText`;var l8=f.memo(c8);function u8({path:e,labelX:t,labelY:n,label:r,labelStyle:i,labelShowBg:a,labelBgStyle:o,labelBgPadding:s,labelBgBorderRadius:c,interactionWidth:l=20,...u}){return g.jsxs(g.Fragment,{children:[g.jsx(`path`,{...u,d:e,fill:`none`,className:Es([`react-flow__edge-path`,u.className])}),l?g.jsx(`path`,{d:e,fill:`none`,strokeOpacity:0,strokeWidth:l,className:`react-flow__edge-interaction`}):null,r&&o0(t)&&o0(n)?g.jsx(l8,{x:t,y:n,label:r,labelStyle:i,labelShowBg:a,labelBgStyle:o,labelBgPadding:s,labelBgBorderRadius:c}):null]})}function d8({pos:e,x1:t,y1:n,x2:r,y2:i}){return e===G.Left||e===G.Right?[.5*(t+r),n]:[t,.5*(n+i)]}function f8({sourceX:e,sourceY:t,sourcePosition:n=G.Bottom,targetX:r,targetY:i,targetPosition:a=G.Top}){let[o,s]=d8({pos:n,x1:e,y1:t,x2:r,y2:i}),[c,l]=d8({pos:a,x1:r,y1:i,x2:e,y2:t}),[u,d,f,p]=nv({sourceX:e,sourceY:t,targetX:r,targetY:i,sourceControlX:o,sourceControlY:s,targetControlX:c,targetControlY:l});return[`M${e},${t} C${o},${s} ${c},${l} ${r},${i}`,u,d,f,p]}function p8(e){return f.memo(({id:t,sourceX:n,sourceY:r,targetX:i,targetY:a,sourcePosition:o,targetPosition:s,label:c,labelStyle:l,labelShowBg:u,labelBgStyle:d,labelBgPadding:f,labelBgBorderRadius:p,style:m,markerEnd:h,markerStart:_,interactionWidth:v})=>{let[y,b,x]=f8({sourceX:n,sourceY:r,sourcePosition:o,targetX:i,targetY:a,targetPosition:s}),S=e.isInternal?void 0:t;return g.jsx(u8,{id:S,path:y,labelX:b,labelY:x,label:c,labelStyle:l,labelShowBg:u,labelBgStyle:d,labelBgPadding:f,labelBgBorderRadius:p,style:m,markerEnd:h,markerStart:_,interactionWidth:v})})}var m8=p8({isInternal:!1}),h8=p8({isInternal:!0});m8.displayName=`SimpleBezierEdge`,h8.displayName=`SimpleBezierEdgeInternal`;function g8(e){return f.memo(({id:t,sourceX:n,sourceY:r,targetX:i,targetY:a,label:o,labelStyle:s,labelShowBg:c,labelBgStyle:l,labelBgPadding:u,labelBgBorderRadius:d,style:f,sourcePosition:p=G.Bottom,targetPosition:m=G.Top,markerEnd:h,markerStart:_,pathOptions:v,interactionWidth:y})=>{let[b,x,S]=yv({sourceX:n,sourceY:r,sourcePosition:p,targetX:i,targetY:a,targetPosition:m,borderRadius:v?.borderRadius,offset:v?.offset,stepPosition:v?.stepPosition}),C=e.isInternal?void 0:t;return g.jsx(u8,{id:C,path:b,labelX:x,labelY:S,label:o,labelStyle:s,labelShowBg:c,labelBgStyle:l,labelBgPadding:u,labelBgBorderRadius:d,style:f,markerEnd:h,markerStart:_,interactionWidth:y})})}var _8=g8({isInternal:!1}),v8=g8({isInternal:!0});_8.displayName=`SmoothStepEdge`,v8.displayName=`SmoothStepEdgeInternal`;function y8(e){return f.memo(({id:t,...n})=>{let r=e.isInternal?void 0:t;return g.jsx(_8,{...n,id:r,pathOptions:f.useMemo(()=>({borderRadius:0,offset:n.pathOptions?.offset}),[n.pathOptions?.offset])})})}var b8=y8({isInternal:!1}),x8=y8({isInternal:!0});b8.displayName=`StepEdge`,x8.displayName=`StepEdgeInternal`;function S8(e){return f.memo(({id:t,sourceX:n,sourceY:r,targetX:i,targetY:a,label:o,labelStyle:s,labelShowBg:c,labelBgStyle:l,labelBgPadding:u,labelBgBorderRadius:d,style:f,markerEnd:p,markerStart:m,interactionWidth:h})=>{let[_,v,y]=fv({sourceX:n,sourceY:r,targetX:i,targetY:a}),b=e.isInternal?void 0:t;return g.jsx(u8,{id:b,path:_,labelX:v,labelY:y,label:o,labelStyle:s,labelShowBg:c,labelBgStyle:l,labelBgPadding:u,labelBgBorderRadius:d,style:f,markerEnd:p,markerStart:m,interactionWidth:h})})}var C8=S8({isInternal:!1}),w8=S8({isInternal:!0});C8.displayName=`StraightEdge`,w8.displayName=`StraightEdgeInternal`;function T8(e){return f.memo(({id:t,sourceX:n,sourceY:r,targetX:i,targetY:a,sourcePosition:o=G.Bottom,targetPosition:s=G.Top,label:c,labelStyle:l,labelShowBg:u,labelBgStyle:d,labelBgPadding:f,labelBgBorderRadius:p,style:m,markerEnd:h,markerStart:_,pathOptions:v,interactionWidth:y})=>{let[b,x,S]=av({sourceX:n,sourceY:r,sourcePosition:o,targetX:i,targetY:a,targetPosition:s,curvature:v?.curvature}),C=e.isInternal?void 0:t;return g.jsx(u8,{id:C,path:b,labelX:x,labelY:S,label:c,labelStyle:l,labelShowBg:u,labelBgStyle:d,labelBgPadding:f,labelBgBorderRadius:p,style:m,markerEnd:h,markerStart:_,interactionWidth:y})})}var E8=T8({isInternal:!1}),ex=T8({isInternal:!0});E8.displayName=`BezierEdge`,ex.displayName=`BezierEdgeInternal`;var tx={default:ex,straight:w8,step:x8,smoothstep:v8,simplebezier:h8},nx={sourceX:null,sourceY:null,targetX:null,targetY:null,sourcePosition:null,targetPosition:null,zIndex:void 0},rx=(e,t,n)=>n===G.Left?e-t:n===G.Right?e+t:e,ix=(e,t,n)=>n===G.Top?e-t:n===G.Bottom?e+t:e,ax=`react-flow__edgeupdater`;function ox({position:e,centerX:t,centerY:n,radius:r=10,onMouseDown:i,onMouseEnter:a,onMouseOut:o,type:s}){return g.jsx(`circle`,{onMouseDown:i,onMouseEnter:a,onMouseOut:o,className:Es([ax,`${ax}-${s}`]),cx:rx(t,r,e),cy:ix(n,r,e),r,stroke:`transparent`,fill:`transparent`})}function sx({isReconnectable:e,reconnectRadius:t,edge:n,sourceX:r,sourceY:i,targetX:a,targetY:o,sourcePosition:s,targetPosition:c,onReconnect:l,onReconnectStart:u,onReconnectEnd:d,setReconnecting:f,setUpdateHover:p}){let m=_4(),h=(e,t)=>{if(e.button!==0)return;let{autoPanOnConnect:r,domNode:i,connectionMode:a,connectionRadius:o,lib:s,onConnectStart:c,cancelConnection:p,nodeLookup:h,rfId:g,panBy:_,updateConnection:v}=m.getState(),y=t.type===`target`;e2.onPointerDown(e.nativeEvent,{autoPanOnConnect:r,connectionMode:a,connectionRadius:o,domNode:i,handleId:t.id,nodeId:t.nodeId,nodeLookup:h,isTarget:y,edgeUpdaterType:t.type,lib:s,flowId:g,cancelConnection:p,panBy:_,isValidConnection:(...e)=>m.getState().isValidConnection?.(...e)??!0,onConnect:e=>l?.(n,e),onConnectStart:(r,i)=>{f(!0),u?.(e,n,t.type),c?.(r,i)},onConnectEnd:(...e)=>m.getState().onConnectEnd?.(...e),onReconnectEnd:(e,r)=>{f(!1),d?.(e,n,t.type,r)},updateConnection:v,getTransform:()=>m.getState().transform,getFromHandle:()=>m.getState().connection.fromHandle,dragThreshold:m.getState().connectionDragThreshold,handleDomNode:e.currentTarget})},_=e=>h(e,{nodeId:n.target,id:n.targetHandle??null,type:`target`}),v=e=>h(e,{nodeId:n.source,id:n.sourceHandle??null,type:`source`}),y=()=>p(!0),b=()=>p(!1);return g.jsxs(g.Fragment,{children:[(e===!0||e===`source`)&&g.jsx(ox,{position:s,centerX:r,centerY:i,radius:t,onMouseDown:_,onMouseEnter:y,onMouseOut:b,type:`source`}),(e===!0||e===`target`)&&g.jsx(ox,{position:c,centerX:a,centerY:o,radius:t,onMouseDown:v,onMouseEnter:y,onMouseOut:b,type:`target`})]})}var cx=f.memo(function({id:e,edgesFocusable:t,edgesReconnectable:n,elementsSelectable:r,onClick:i,onDoubleClick:a,onContextMenu:o,onMouseEnter:s,onMouseMove:c,onMouseLeave:l,reconnectRadius:u,onReconnect:d,onReconnectStart:p,onReconnectEnd:m,rfId:h,edgeTypes:_,noPanClassName:v,onError:y,disableKeyboardA11y:b}){let x=Z(t=>t.edgeLookup.get(e)),S=Z(e=>e.defaultEdgeOptions);x=S?{...S,...x}:x;let C=x.type||`default`,w=_?.[C]||tx[C];w===void 0&&(y?.(`011`,C_.error011(C)),C=`default`,w=_?.default||tx.default);let T=!!(x.focusable||t&&x.focusable===void 0),E=d!==void 0&&(x.reconnectable||n&&x.reconnectable===void 0),D=!!(x.selectable||r&&x.selectable===void 0),O=f.useRef(null),[k,A]=f.useState(!1),[j,M]=f.useState(!1),ee=_4(),{zIndex:N=x.zIndex,sourceX:te,sourceY:ne,targetX:P,targetY:re,sourcePosition:ie,targetPosition:F}=Z(f.useCallback(t=>{let n=t.nodeLookup.get(x.source),r=t.nodeLookup.get(x.target);if(!n||!r)return nx;let i=xv({id:e,sourceNode:n,targetNode:r,sourceHandle:x.sourceHandle||null,targetHandle:x.targetHandle||null,connectionMode:t.connectionMode,onError:y}),a=sv({selected:x.selected,zIndex:x.zIndex,sourceNode:n,targetNode:r,elevateOnSelect:t.elevateEdgesOnSelect,zIndexMode:t.zIndexMode});return{...i||nx,zIndex:a}},[x.source,x.target,x.sourceHandle,x.targetHandle,x.selected,x.zIndex,y]),p4),ae=f.useMemo(()=>x.markerStart?`url('#${Tv(x.markerStart,h)}')`:void 0,[x.markerStart,h]),oe=f.useMemo(()=>x.markerEnd?`url('#${Tv(x.markerEnd,h)}')`:void 0,[x.markerEnd,h]);if(x.hidden||te===null||ne===null||P===null||re===null)return null;let se=t=>{let{addSelectedEdges:n,unselectNodesAndEdges:r,multiSelectionActive:a}=ee.getState();D&&(ee.setState({nodesSelectionActive:!1}),x.selected&&a?(r({nodes:[],edges:[x]}),O.current?.blur()):n([e])),i&&i(t,x)},ce=a?e=>{a(e,{...x})}:void 0,le=o?e=>{o(e,{...x})}:void 0,ue=s?e=>{s(e,{...x})}:void 0,de=c?e=>{c(e,{...x})}:void 0,I=l?e=>{l(e,{...x})}:void 0;return g.jsx(`svg`,{style:{zIndex:N},children:g.jsxs(`g`,{className:Es([`react-flow__edge`,`react-flow__edge-${C}`,x.className,v,{selected:x.selected,animated:x.animated,inactive:!D&&!i,updating:k,selectable:D}]),onClick:se,onDoubleClick:ce,onContextMenu:le,onMouseEnter:ue,onMouseMove:de,onMouseLeave:I,onKeyDown:T?t=>{if(!b&&T_.includes(t.key)&&D){let{unselectNodesAndEdges:n,addSelectedEdges:r}=ee.getState();t.key===`Escape`?(O.current?.blur(),n({edges:[x]})):r([e])}}:void 0,tabIndex:T?0:void 0,role:x.ariaRole??(T?`group`:`img`),"aria-roledescription":`edge`,"data-id":e,"data-testid":`rf__edge-${e}`,"aria-label":x.ariaLabel===null?void 0:x.ariaLabel||`Edge from ${x.source} to ${x.target}`,"aria-describedby":T?`${x4}-${h}`:void 0,ref:O,...x.domAttributes,children:[!j&&g.jsx(w,{id:e,source:x.source,target:x.target,type:x.type,selected:x.selected,animated:x.animated,selectable:D,deletable:x.deletable??!0,label:x.label,labelStyle:x.labelStyle,labelShowBg:x.labelShowBg,labelBgStyle:x.labelBgStyle,labelBgPadding:x.labelBgPadding,labelBgBorderRadius:x.labelBgBorderRadius,sourceX:te,sourceY:ne,targetX:P,targetY:re,sourcePosition:ie,targetPosition:F,data:x.data,style:x.style,sourceHandleId:x.sourceHandle,targetHandleId:x.targetHandle,markerStart:ae,markerEnd:oe,pathOptions:`pathOptions`in x?x.pathOptions:void 0,interactionWidth:x.interactionWidth}),E&&g.jsx(sx,{edge:x,isReconnectable:E,reconnectRadius:u,onReconnect:d,onReconnectStart:p,onReconnectEnd:m,sourceX:te,sourceY:ne,targetX:P,targetY:re,sourcePosition:ie,targetPosition:F,setUpdateHover:A,setReconnecting:M})]})})}),lx=e=>({edgesFocusable:e.edgesFocusable,edgesReconnectable:e.edgesReconnectable,elementsSelectable:e.elementsSelectable,connectionMode:e.connectionMode,onError:e.onError});function ux({defaultMarkerColor:e,onlyRenderVisibleElements:t,rfId:n,edgeTypes:r,noPanClassName:i,onReconnect:a,onEdgeContextMenu:o,onEdgeMouseEnter:s,onEdgeMouseMove:c,onEdgeMouseLeave:l,onEdgeClick:u,reconnectRadius:d,onEdgeDoubleClick:f,onReconnectStart:p,onReconnectEnd:m,disableKeyboardA11y:h}){let{edgesFocusable:_,edgesReconnectable:v,elementsSelectable:y,onError:b}=Z(lx,p4),x=t8(t);return g.jsxs(`div`,{className:`react-flow__edges`,children:[g.jsx(s8,{defaultColor:e,rfId:n}),x.map(e=>g.jsx(cx,{id:e,edgesFocusable:_,edgesReconnectable:v,elementsSelectable:y,noPanClassName:i,onReconnect:a,onContextMenu:o,onMouseEnter:s,onMouseMove:c,onMouseLeave:l,onClick:u,reconnectRadius:d,onDoubleClick:f,onReconnectStart:p,onReconnectEnd:m,rfId:n,onError:b,edgeTypes:r,disableKeyboardA11y:h},e))]})}ux.displayName=`EdgeRenderer`;var dx=f.memo(ux),fx=e=>`translate(${e[0]}px,${e[1]}px) scale(${e[2]})`;function px({children:e}){let t=_4(),n=f.useRef(null),[r]=f.useState(()=>t.getState().transform);return o6(()=>{let e=null,r=()=>{let r=t.getState().transform;e&&r[0]===e[0]&&r[1]===e[1]&&r[2]===e[2]||(e=r,n.current&&(n.current.style.transform=fx(r)))};return r(),t.subscribe(r)},[t]),g.jsx(`div`,{ref:n,className:`react-flow__viewport xyflow__viewport react-flow__container`,style:{transform:fx(r)},children:e})}var mx=e=>e.panZoom?.syncViewport;function hx(e){return e.connection.inProgress?{...e.connection,to:l0(e.connection.to,e.transform)}:{...e.connection}}var gx=e=>({nodesConnectable:e.nodesConnectable,isValid:e.connection.isValid,inProgress:e.connection.inProgress,width:e.width,height:e.height});function _x({containerStyle:e,style:t,type:n,component:r}){let{nodesConnectable:i,width:a,height:o,isValid:s,inProgress:c}=Z(gx,p4);return a&&i&&c?g.jsx(`svg`,{style:e,width:a,height:o,className:`react-flow__connectionline react-flow__container`,children:g.jsx(`g`,{className:Es([`react-flow__connection`,x0(s)]),children:g.jsx(vx,{style:t,type:n,CustomComponent:r,isValid:s})})}):null}var vx=({style:e,type:t=i1.Bezier,CustomComponent:n,isValid:r})=>{let{inProgress:i,from:a,fromNode:o,fromHandle:s,fromPosition:c,to:l,toNode:u,toHandle:d,toPosition:f,pointer:p}=Z(hx,p4);if(!i)return;if(n)return g.jsx(n,{connectionLineType:t,connectionLineStyle:e,fromNode:o,fromHandle:s,fromX:a.x,fromY:a.y,toX:l.x,toY:l.y,fromPosition:c,toPosition:f,connectionStatus:x0(r),toNode:u,toHandle:d,pointer:p});let m=``,h={sourceX:a.x,sourceY:a.y,sourcePosition:c,targetX:l.x,targetY:l.y,targetPosition:f};switch(t){case i1.Bezier:[m]=av(h);break;case i1.SimpleBezier:[m]=f8(h);break;case i1.Step:[m]=yv({...h,borderRadius:0});break;case i1.SmoothStep:[m]=yv(h);break;default:[m]=fv(h)}return g.jsx(`path`,{d:m,fill:`none`,className:`react-flow__connection-path`,style:e})};vx.displayName=`ConnectionLine`;var yx={};function bx(e=yx){f.useRef(e),_4(),f.useEffect(()=>{},[e])}function xx({nodeTypes:e,edgeTypes:t,onInit:n,onNodeClick:r,onEdgeClick:i,onNodeDoubleClick:a,onEdgeDoubleClick:o,onNodeMouseEnter:s,onNodeMouseMove:c,onNodeMouseLeave:l,onNodeContextMenu:u,onSelectionContextMenu:d,onSelectionStart:p,onSelectionEnd:m,connectionLineType:h,connectionLineStyle:_,connectionLineComponent:v,connectionLineContainerStyle:y,selectionKeyCode:b,selectionOnDrag:x,selectionMode:S,multiSelectionKeyCode:C,panActivationKeyCode:w,zoomActivationKeyCode:T,deleteKeyCode:E,onlyRenderVisibleElements:D,elementsSelectable:O,defaultViewport:k,translateExtent:A,minZoom:j,maxZoom:M,preventScrolling:ee,defaultMarkerColor:N,zoomOnScroll:te,zoomOnPinch:ne,panOnScroll:P,panOnScrollSpeed:re,panOnScrollMode:ie,zoomOnDoubleClick:F,panOnDrag:ae,autoPanOnSelection:oe,onPaneClick:se,onPaneMouseEnter:ce,onPaneMouseMove:le,onPaneMouseLeave:ue,onPaneScroll:de,onPaneContextMenu:I,paneClickDistance:L,nodeClickDistance:fe,onEdgeContextMenu:pe,onEdgeMouseEnter:me,onEdgeMouseMove:he,onEdgeMouseLeave:ge,reconnectRadius:_e,onReconnect:ve,onReconnectStart:ye,onReconnectEnd:be,noDragClassName:xe,noWheelClassName:Se,noPanClassName:Ce,disableKeyboardA11y:we,nodeExtent:Te,rfId:Ee,viewport:et,onViewportChange:tt,nodesDraggable:nt}){return bx(e),bx(t),_4(),f.useRef(!1),f.useEffect(()=>{},[]),function(e){let t=f6(),n=f.useRef(!1);f.useEffect(()=>{!n.current&&t.viewportInitialized&&e&&(setTimeout(()=>e(t),1),n.current=!0)},[e,t.viewportInitialized])}(n),function(e){let t=Z(mx),n=_4();return f.useEffect(()=>{e&&(t?.(e),n.setState({transform:[e.x,e.y,e.zoom]}))},[e,t]),null}(et),g.jsx(yb,{onPaneClick:se,onPaneMouseEnter:ce,onPaneMouseMove:le,onPaneMouseLeave:ue,onPaneContextMenu:I,onPaneScroll:de,paneClickDistance:L,deleteKeyCode:E,selectionKeyCode:b,selectionOnDrag:x,selectionMode:S,onSelectionStart:p,onSelectionEnd:m,multiSelectionKeyCode:C,panActivationKeyCode:w,zoomActivationKeyCode:T,elementsSelectable:O,zoomOnScroll:te,zoomOnPinch:ne,zoomOnDoubleClick:F,panOnScroll:P,panOnScrollSpeed:re,panOnScrollMode:ie,panOnDrag:ae,autoPanOnSelection:oe,defaultViewport:k,translateExtent:A,minZoom:j,maxZoom:M,onSelectionContextMenu:d,preventScrolling:ee,noDragClassName:xe,noWheelClassName:Se,noPanClassName:Ce,disableKeyboardA11y:we,onViewportChange:tt,isControlledViewport:!!et,children:g.jsxs(px,{children:[g.jsx(dx,{edgeTypes:t,onEdgeClick:i,onEdgeDoubleClick:o,onReconnect:ve,onReconnectStart:ye,onReconnectEnd:be,onlyRenderVisibleElements:D,onEdgeContextMenu:pe,onEdgeMouseEnter:me,onEdgeMouseMove:he,onEdgeMouseLeave:ge,reconnectRadius:_e,defaultMarkerColor:N,noPanClassName:Ce,disableKeyboardA11y:we,rfId:Ee}),g.jsx(_x,{style:_,type:h,component:v,containerStyle:y}),g.jsx(`div`,{className:`react-flow__edgelabel-renderer`}),g.jsx(e8,{nodeTypes:e,onNodeClick:r,onNodeDoubleClick:a,onNodeMouseEnter:s,onNodeMouseMove:c,onNodeMouseLeave:l,onNodeContextMenu:u,nodeClickDistance:fe,onlyRenderVisibleElements:D,noPanClassName:Ce,noDragClassName:xe,disableKeyboardA11y:we,nodeExtent:Te,rfId:Ee,nodesDraggable:nt}),g.jsx(`div`,{className:`react-flow__viewport-portal`})]})})}xx.displayName=`GraphView`;var Sx=f.memo(xx),Cx=s0(`React Flow`,`https://reactflow.dev/`),wx=({nodes:e,edges:t,defaultNodes:n,defaultEdges:r,width:i,height:a,fitView:o,fitViewOptions:s,minZoom:c=.5,maxZoom:l=2,nodeOrigin:u,nodeExtent:d,zIndexMode:f=`basic`}={})=>{let p=new Map,m=new Map,h=new Map,g=new Map,_=r??t??[],v=n??e??[],y=u??[0,0],b=d??w_;_y(h,g,_);let{nodesInitialized:x}=cy(v,p,m,{nodeOrigin:y,nodeExtent:b,zIndexMode:f}),S=[0,0,1];if(o&&i&&a){let{x:e,y:t,zoom:n}=p0(f1(p,{filter:e=>!(!e.width&&!e.initialWidth||!e.height&&!e.initialHeight)}),i,a,c,l,s?.padding??.1);S=[e,t,n]}return{rfId:`1`,width:i??0,height:a??0,transform:S,nodes:v,nodesInitialized:x,nodeLookup:p,parentLookup:m,edges:_,edgeLookup:g,connectionLookup:h,onNodesChange:null,onEdgesChange:null,hasDefaultNodes:n!==void 0,hasDefaultEdges:r!==void 0,panZoom:null,minZoom:c,maxZoom:l,translateExtent:w_,nodeExtent:b,nodesSelectionActive:!1,userSelectionActive:!1,userSelectionRect:null,connectionMode:e1.Strict,domNode:null,paneDragging:!1,noPanClassName:`nopan`,nodeOrigin:y,nodeDragThreshold:1,connectionDragThreshold:1,snapGrid:[15,15],snapToGrid:!1,nodesDraggable:!0,nodesConnectable:!0,nodesFocusable:!0,edgesFocusable:!0,edgesReconnectable:!0,elementsSelectable:!0,elevateNodesOnSelect:!0,elevateEdgesOnSelect:!0,selectNodesOnDrag:!0,multiSelectionActive:!1,fitViewQueued:o??!1,fitViewOptions:s,fitViewResolver:null,connection:{...r1},connectionClickStartHandle:null,connectOnClick:!0,ariaLiveMessage:``,autoPanOnConnect:!0,autoPanOnNodeDrag:!0,autoPanOnNodeFocus:!0,autoPanSpeed:15,connectionRadius:20,onError:Cx,isValidConnection:void 0,onSelectionChangeHandlers:[],lib:`react`,debug:!1,ariaLabelConfig:E_,zIndexMode:f,defaultEdgeOptions:void 0,onNodesChangeMiddlewareMap:new Map,onEdgesChangeMiddlewareMap:new Map,onNodesDelete:void 0,onEdgesDelete:void 0,onDelete:void 0,onBeforeDelete:void 0,onViewportChangeStart:void 0,onViewportChange:void 0,onViewportChangeEnd:void 0,onNodeDragStart:void 0,onNodeDrag:void 0,onNodeDragStop:void 0,onSelectionDragStart:void 0,onSelectionDrag:void 0,onSelectionDragStop:void 0,onMoveStart:void 0,onMove:void 0,onMoveEnd:void 0,onConnect:void 0,onConnectStart:void 0,onConnectEnd:void 0,onClickConnectStart:void 0,onClickConnectEnd:void 0}},Tx=({nodes:e,edges:t,defaultNodes:n,defaultEdges:r,width:i,height:a,fitView:o,fitViewOptions:s,minZoom:c,maxZoom:l,nodeOrigin:u,nodeExtent:d,zIndexMode:f})=>f4((p,m)=>{async function h(){let{nodeLookup:e,panZoom:t,fitViewOptions:n,fitViewResolver:r,width:i,height:a,minZoom:o,maxZoom:s}=m();t&&(await g1({nodes:e,width:i,height:a,panZoom:t,minZoom:o,maxZoom:s},n),r?.resolve(!0),p({fitViewResolver:null}))}return{...wx({nodes:e,edges:t,width:i,height:a,fitView:o,fitViewOptions:s,minZoom:c,maxZoom:l,nodeOrigin:u,nodeExtent:d,defaultNodes:n,defaultEdges:r,zIndexMode:f}),setNodes:e=>{let{nodeLookup:t,parentLookup:n,nodeOrigin:r,nodeExtent:i,elevateNodesOnSelect:a,fitViewQueued:o,zIndexMode:s,nodesSelectionActive:c}=m(),{nodesInitialized:l,hasSelectedNodes:u}=cy(e,t,n,{nodeOrigin:r,nodeExtent:i,elevateNodesOnSelect:a,checkEquality:!0,zIndexMode:s}),d=c&&u;o&&l?(h(),p({nodes:e,nodesInitialized:l,fitViewQueued:!1,fitViewOptions:void 0,nodesSelectionActive:d})):p({nodes:e,nodesInitialized:l,nodesSelectionActive:d})},setEdges:e=>{let{connectionLookup:t,edgeLookup:n}=m();_y(t,n,e),p({edges:e})},setDefaultNodesAndEdges:(e,t)=>{if(e){let{setNodes:t}=m();t(e),p({hasDefaultNodes:!0})}if(t){let{setEdges:e}=m();e(t),p({hasDefaultEdges:!0})}},updateNodeInternals:e=>{let{triggerNodeChanges:t,nodeLookup:n,parentLookup:r,domNode:i,nodeOrigin:a,nodeExtent:o,debug:s,fitViewQueued:c,zIndexMode:l}=m(),{changes:u,updatedInternals:d}=my(e,n,r,i,a,o,l);d&&(ay(n,r,{nodeOrigin:a,nodeExtent:o,zIndexMode:l}),c?(h(),p({fitViewQueued:!1,fitViewOptions:void 0})):p({}),u?.length>0&&(s&&console.log(`React Flow: trigger node changes`,u),t?.(u)))},updateNodePositions:(e,t=!1)=>{let n=[],r=[],{nodeLookup:i,triggerNodeChanges:a,connection:o,updateConnection:s,onNodesChangeMiddlewareMap:c}=m();for(let[a,c]of e){let e=i.get(a),l=!!(e?.expandParent&&e?.parentId&&c?.position),u={id:a,type:`position`,position:l?{x:Math.max(0,c.position.x),y:Math.max(0,c.position.y)}:c.position,dragging:t};if(e&&o.inProgress&&o.fromNode.id===e.id){let t=Cv(e,o.fromHandle,G.Left,!0);s({...o,from:t})}l&&e.parentId&&n.push({id:a,parentId:e.parentId,rect:{...c.internals.positionAbsolute,width:c.measured.width??0,height:c.measured.height??0}}),r.push(u)}if(n.length>0){let{parentLookup:e,nodeOrigin:t}=m(),a=py(n,i,e,t);r.push(...a)}for(let e of c.values())r=e(r);a(r)},triggerNodeChanges:e=>{let{onNodesChange:t,setNodes:n,nodes:r,hasDefaultNodes:i,debug:a}=m();e?.length&&(i&&n(function(e,t){return S3(e,t)}(e,r)),a&&console.log(`React Flow: trigger node changes`,e),t?.(e))},triggerEdgeChanges:e=>{let{onEdgesChange:t,setEdges:n,edges:r,hasDefaultEdges:i,debug:a}=m();e?.length&&(i&&n(function(e,t){return S3(e,t)}(e,r)),a&&console.log(`React Flow: trigger edge changes`,e),t?.(e))},addSelectedNodes:e=>{let{multiSelectionActive:t,edgeLookup:n,nodeLookup:r,triggerNodeChanges:i,triggerEdgeChanges:a}=m();t?i(e.map(e=>w3(e,!0))):(i(T3(r,new Set([...e]))),a(T3(n)))},addSelectedEdges:e=>{let{multiSelectionActive:t,edgeLookup:n,nodeLookup:r,triggerNodeChanges:i,triggerEdgeChanges:a}=m();t?a(e.map(e=>w3(e,!0))):(a(T3(n,new Set([...e]))),i(T3(r,new Set)))},unselectNodesAndEdges:({nodes:e,edges:t}={})=>{let{edges:n,nodes:r,nodeLookup:i,triggerNodeChanges:a,triggerEdgeChanges:o}=m(),s=e||r,c=t||n,l=[];for(let e of s)e.selected&&l.push(w3(e.id,!1));let u=[];for(let e of c)e.selected&&u.push(w3(e.id,!1));a(l),o(u)},setMinZoom:e=>{let{panZoom:t,maxZoom:n}=m();t?.setScaleExtent([e,n]),p({minZoom:e})},setMaxZoom:e=>{let{panZoom:t,minZoom:n}=m();t?.setScaleExtent([n,e]),p({maxZoom:e})},setTranslateExtent:e=>{m().panZoom?.setTranslateExtent(e),p({translateExtent:e})},resetSelectedElements:()=>{let{edges:e,nodes:t,triggerNodeChanges:n,triggerEdgeChanges:r,elementsSelectable:i}=m();if(!i)return;let a=t.reduce((e,t)=>t.selected?[...e,w3(t.id,!1)]:e,[]),o=e.reduce((e,t)=>t.selected?[...e,w3(t.id,!1)]:e,[]);n(a),r(o)},setNodeExtent:e=>{let{nodes:t,nodeLookup:n,parentLookup:r,nodeOrigin:i,elevateNodesOnSelect:a,nodeExtent:o,zIndexMode:s}=m();(e[0][0]!==o[0][0]||e[0][1]!==o[0][1]||e[1][0]!==o[1][0]||e[1][1]!==o[1][1])&&(cy(t,n,r,{nodeOrigin:i,nodeExtent:e,elevateNodesOnSelect:a,checkEquality:!1,zIndexMode:s}),p({nodeExtent:e}))},panBy:e=>{let{transform:t,width:n,height:r,panZoom:i,translateExtent:a}=m();return hy({delta:e,panZoom:i,transform:t,translateExtent:a,width:n,height:r})},setCenter:async(e,t,n)=>{let{width:r,height:i,maxZoom:a,panZoom:o}=m();if(!o)return!1;let s=n?.zoom===void 0?a:n.zoom;return await o.setViewport({x:r/2-e*s,y:i/2-t*s,zoom:s},{duration:n?.duration,ease:n?.ease,interpolate:n?.interpolate}),!0},cancelConnection:()=>{p({connection:{...r1}})},updateConnection:e=>{p({connection:e})},reset:()=>p({...wx()})}},Object.is);function Ex({initialNodes:e,initialEdges:t,defaultNodes:n,defaultEdges:r,initialWidth:i,initialHeight:a,initialMinZoom:o,initialMaxZoom:s,initialFitViewOptions:c,fitView:l,nodeOrigin:u,nodeExtent:d,zIndexMode:p,children:m}){let[h]=f.useState(()=>Tx({nodes:e,edges:t,defaultNodes:n,defaultEdges:r,width:i,height:a,fitView:l,minZoom:o,maxZoom:s,fitViewOptions:c,nodeOrigin:u,nodeExtent:d,zIndexMode:p}));return g.jsx(h4,{value:h,children:g.jsx(l6,{children:g.jsx(ob,{children:m})})})}function e5({children:e,nodes:t,edges:n,defaultNodes:r,defaultEdges:i,width:a,height:o,fitView:s,fitViewOptions:c,minZoom:l,maxZoom:u,nodeOrigin:d,nodeExtent:p,zIndexMode:m}){return f.useContext(m4)?g.jsx(g.Fragment,{children:e}):g.jsx(Ex,{initialNodes:t,initialEdges:n,defaultNodes:r,defaultEdges:i,initialWidth:a,initialHeight:o,fitView:s,initialFitViewOptions:c,initialMinZoom:l,initialMaxZoom:u,nodeOrigin:d,nodeExtent:p,zIndexMode:m,children:e})}var t5={width:`100%`,height:`100%`,overflow:`hidden`,position:`relative`,zIndex:0},n5=a6(function({nodes:e,edges:t,defaultNodes:n,defaultEdges:r,className:i,nodeTypes:a,edgeTypes:o,onNodeClick:s,onEdgeClick:c,onInit:l,onMove:u,onMoveStart:d,onMoveEnd:p,onConnect:m,onConnectStart:h,onConnectEnd:_,onClickConnectStart:v,onClickConnectEnd:y,onNodeMouseEnter:b,onNodeMouseMove:x,onNodeMouseLeave:S,onNodeContextMenu:C,onNodeDoubleClick:w,onNodeDragStart:T,onNodeDrag:E,onNodeDragStop:D,onNodesDelete:O,onEdgesDelete:k,onDelete:A,onSelectionChange:j,onSelectionDragStart:M,onSelectionDrag:ee,onSelectionDragStop:N,onSelectionContextMenu:te,onSelectionStart:ne,onSelectionEnd:P,onBeforeDelete:re,connectionMode:ie,connectionLineType:F=i1.Bezier,connectionLineStyle:ae,connectionLineComponent:oe,connectionLineContainerStyle:se,deleteKeyCode:ce=`Backspace`,selectionKeyCode:le=`Shift`,selectionOnDrag:ue=!1,selectionMode:de=n1.Full,panActivationKeyCode:I=`Space`,multiSelectionKeyCode:L=m0()?`Meta`:`Control`,zoomActivationKeyCode:fe=m0()?`Meta`:`Control`,snapToGrid:pe,snapGrid:me,onlyRenderVisibleElements:he=!1,selectNodesOnDrag:ge,nodesDraggable:_e,autoPanOnNodeFocus:ve,nodesConnectable:ye,nodesFocusable:be,nodeOrigin:xe=l3,edgesFocusable:Se,edgesReconnectable:Ce,elementsSelectable:we=!0,defaultViewport:Te=u3,minZoom:Ee=.5,maxZoom:et=2,translateExtent:tt=w_,preventScrolling:nt=!0,nodeExtent:rt,defaultMarkerColor:it=`#b1b1b7`,zoomOnScroll:at=!0,zoomOnPinch:ot=!0,panOnScroll:st=!1,panOnScrollSpeed:ct=.5,panOnScrollMode:lt=t1.Free,zoomOnDoubleClick:ut=!0,panOnDrag:dt=!0,onPaneClick:ft,onPaneMouseEnter:pt,onPaneMouseMove:mt,onPaneMouseLeave:ht,onPaneScroll:gt,onPaneContextMenu:_t,paneClickDistance:vt=1,nodeClickDistance:yt=0,children:bt,onReconnect:xt,onReconnectStart:St,onReconnectEnd:Ct,onEdgeContextMenu:wt,onEdgeDoubleClick:Tt,onEdgeMouseEnter:Et,onEdgeMouseMove:en,onEdgeMouseLeave:tn,reconnectRadius:nn=10,onNodesChange:rn,onEdgesChange:an,noDragClassName:on=`nodrag`,noWheelClassName:sn=`nowheel`,noPanClassName:cn=`nopan`,fitView:ln,fitViewOptions:un,connectOnClick:R,attributionPosition:dn,proOptions:fn,defaultEdgeOptions:pn,elevateNodesOnSelect:mn=!0,elevateEdgesOnSelect:hn=!1,disableKeyboardA11y:gn=!1,autoPanOnConnect:_n,autoPanOnNodeDrag:vn,autoPanOnSelection:yn=!0,autoPanSpeed:bn,connectionRadius:xn,isValidConnection:Sn,onError:Cn,style:z,id:wn,nodeDragThreshold:Tn,connectionDragThreshold:En,viewport:er,onViewportChange:tr,width:nr,height:rr,colorMode:ir=`light`,debug:ar,onScroll:or,ariaLabelConfig:sr,zIndexMode:cr=`basic`,...lr},ur){let dr=wn||`1`,fr=g3(ir),pr=f.useCallback(e=>{e.currentTarget.scrollTo({top:0,left:0,behavior:`instant`}),or?.(e)},[or]);return g.jsx(`div`,{"data-testid":`rf__wrapper`,...lr,onScroll:pr,style:{...z,...t5},ref:ur,className:Es([`react-flow`,i,fr]),id:wn,role:`application`,children:g.jsxs(e5,{nodes:e,edges:t,width:nr,height:rr,fitView:ln,fitViewOptions:un,minZoom:Ee,maxZoom:et,nodeOrigin:xe,nodeExtent:rt,zIndexMode:cr,children:[g.jsx(m3,{nodes:e,edges:t,defaultNodes:n,defaultEdges:r,onConnect:m,onConnectStart:h,onConnectEnd:_,onClickConnectStart:v,onClickConnectEnd:y,nodesDraggable:_e,autoPanOnNodeFocus:ve,nodesConnectable:ye,nodesFocusable:be,edgesFocusable:Se,edgesReconnectable:Ce,elementsSelectable:we,elevateNodesOnSelect:mn,elevateEdgesOnSelect:hn,minZoom:Ee,maxZoom:et,nodeExtent:rt,onNodesChange:rn,onEdgesChange:an,snapToGrid:pe,snapGrid:me,connectionMode:ie,translateExtent:tt,connectOnClick:R,defaultEdgeOptions:pn,fitView:ln,fitViewOptions:un,onNodesDelete:O,onEdgesDelete:k,onDelete:A,onNodeDragStart:T,onNodeDrag:E,onNodeDragStop:D,onSelectionDrag:ee,onSelectionDragStart:M,onSelectionDragStop:N,onMove:u,onMoveStart:d,onMoveEnd:p,noPanClassName:cn,nodeOrigin:xe,rfId:dr,autoPanOnConnect:_n,autoPanOnNodeDrag:vn,autoPanSpeed:bn,onError:Cn,connectionRadius:xn,isValidConnection:Sn,selectNodesOnDrag:ge,nodeDragThreshold:Tn,connectionDragThreshold:En,onBeforeDelete:re,debug:ar,ariaLabelConfig:sr,zIndexMode:cr}),g.jsx(Sx,{onInit:l,onNodeClick:s,onEdgeClick:c,onNodeMouseEnter:b,onNodeMouseMove:x,onNodeMouseLeave:S,onNodeContextMenu:C,onNodeDoubleClick:w,nodeTypes:a,edgeTypes:o,connectionLineType:F,connectionLineStyle:ae,connectionLineComponent:oe,connectionLineContainerStyle:se,selectionKeyCode:le,selectionOnDrag:ue,selectionMode:de,deleteKeyCode:ce,multiSelectionKeyCode:L,panActivationKeyCode:I,zoomActivationKeyCode:fe,onlyRenderVisibleElements:he,defaultViewport:Te,translateExtent:tt,minZoom:Ee,maxZoom:et,preventScrolling:nt,zoomOnScroll:at,zoomOnPinch:ot,zoomOnDoubleClick:ut,panOnScroll:st,panOnScrollSpeed:ct,panOnScrollMode:lt,panOnDrag:dt,autoPanOnSelection:yn,onPaneClick:ft,onPaneMouseEnter:pt,onPaneMouseMove:mt,onPaneMouseLeave:ht,onPaneScroll:gt,onPaneContextMenu:_t,paneClickDistance:vt,nodeClickDistance:yt,onSelectionContextMenu:te,onSelectionStart:ne,onSelectionEnd:P,onReconnect:xt,onReconnectStart:St,onReconnectEnd:Ct,onEdgeContextMenu:wt,onEdgeDoubleClick:Tt,onEdgeMouseEnter:Et,onEdgeMouseMove:en,onEdgeMouseLeave:tn,reconnectRadius:nn,defaultMarkerColor:it,noDragClassName:on,noWheelClassName:sn,noPanClassName:cn,rfId:dr,disableKeyboardA11y:gn,nodeExtent:rt,viewport:er,onViewportChange:tr,nodesDraggable:_e}),g.jsx(c3,{onSelectionChange:j}),bt,g.jsx(n3,{proOptions:fn,position:dn}),g.jsx(E4,{rfId:dr,disableKeyboardA11y:gn})]})})});C_.error014();function r5({dimensions:e,lineWidth:t,variant:n,className:r}){return g.jsx(`path`,{strokeWidth:t,d:`M${e[0]/2} 0 V${e[1]} M0 ${e[1]/2} H${e[0]}`,className:Es([`react-flow__background-pattern`,n,r])})}function i5({radius:e,className:t}){return g.jsx(`circle`,{cx:e,cy:e,r:e,className:Es([`react-flow__background-pattern`,`dots`,t])})}var a5;{let e=a5||={};e.Lines=`lines`,e.Dots=`dots`,e.Cross=`cross`}var o5={[a5.Dots]:1,[a5.Lines]:1,[a5.Cross]:6},s5=e=>({transform:e.transform,patternId:`pattern-${e.rfId}`});function c5({id:e,variant:t=a5.Dots,gap:n=20,size:r,lineWidth:i=1,offset:a=0,color:o,bgColor:s,style:c,className:l,patternClassName:u}){let d=f.useRef(null),{transform:p,patternId:m}=Z(s5,p4),h=r||o5[t],_=t===a5.Dots,v=t===a5.Cross,y=Array.isArray(n)?n:[n,n],b=[y[0]*p[2]||1,y[1]*p[2]||1],x=h*p[2],S=Array.isArray(a)?a:[a,a],C=v?[x,x]:b,w=[S[0]*p[2]+C[0]/2,S[1]*p[2]+C[1]/2],T=`${m}${e||``}`;return g.jsxs(`svg`,{className:Es([`react-flow__background`,l]),style:{...c,..._6,"--xy-background-color-props":s,"--xy-background-pattern-color-props":o},ref:d,"data-testid":`rf__background`,children:[g.jsx(`pattern`,{id:T,x:p[0]%b[0],y:p[1]%b[1],width:b[0],height:b[1],patternUnits:`userSpaceOnUse`,patternTransform:`translate(-${w[0]},-${w[1]})`,children:_?g.jsx(i5,{radius:x/2,className:u}):g.jsx(r5,{dimensions:C,lineWidth:i,variant:t,className:u})}),g.jsx(`rect`,{x:`0`,y:`0`,width:`100%`,height:`100%`,fill:`url(#${T})`})]})}c5.displayName=`Background`;var l5=f.memo(c5);function u5(){return g.jsx(`svg`,{xmlns:`http://www.w3.org/2000/svg`,viewBox:`0 0 32 32`,children:g.jsx(`path`,{d:`M32 18.133H18.133V32h-4.266V18.133H0v-4.266h13.867V0h4.266v13.867H32z`})})}function d5(){return g.jsx(`svg`,{xmlns:`http://www.w3.org/2000/svg`,viewBox:`0 0 32 5`,children:g.jsx(`path`,{d:`M0 0h32v4.2H0z`})})}function f5(){return g.jsx(`svg`,{xmlns:`http://www.w3.org/2000/svg`,viewBox:`0 0 32 30`,children:g.jsx(`path`,{d:`M3.692 4.63c0-.53.4-.938.939-.938h5.215V0H4.708C2.13 0 0 2.054 0 4.63v5.216h3.692V4.631zM27.354 0h-5.2v3.692h5.17c.53 0 .984.4.984.939v5.215H32V4.631A4.624 4.624 0 0027.354 0zm.954 24.83c0 .532-.4.94-.939.94h-5.215v3.768h5.215c2.577 0 4.631-2.13 4.631-4.707v-5.139h-3.692v5.139zm-23.677.94c-.531 0-.939-.4-.939-.94v-5.138H0v5.139c0 2.577 2.13 4.707 4.708 4.707h5.138V25.77H4.631z`})})}function p5(){return g.jsx(`svg`,{xmlns:`http://www.w3.org/2000/svg`,viewBox:`0 0 25 32`,children:g.jsx(`path`,{d:`M21.333 10.667H19.81V7.619C19.81 3.429 16.38 0 12.19 0 8 0 4.571 3.429 4.571 7.619v3.048H3.048A3.056 3.056 0 000 13.714v15.238A3.056 3.056 0 003.048 32h18.285a3.056 3.056 0 003.048-3.048V13.714a3.056 3.056 0 00-3.048-3.047zM12.19 24.533a3.056 3.056 0 01-3.047-3.047 3.056 3.056 0 013.047-3.048 3.056 3.056 0 013.048 3.048 3.056 3.056 0 01-3.048 3.047zm4.724-13.866H7.467V7.619c0-2.59 2.133-4.724 4.723-4.724 2.591 0 4.724 2.133 4.724 4.724v3.048z`})})}function m5(){return g.jsx(`svg`,{xmlns:`http://www.w3.org/2000/svg`,viewBox:`0 0 25 32`,children:g.jsx(`path`,{d:`M21.333 10.667H19.81V7.619C19.81 3.429 16.38 0 12.19 0c-4.114 1.828-1.37 2.133.305 2.438 1.676.305 4.42 2.59 4.42 5.181v3.048H3.047A3.056 3.056 0 000 13.714v15.238A3.056 3.056 0 003.048 32h18.285a3.056 3.056 0 003.048-3.048V13.714a3.056 3.056 0 00-3.048-3.047zM12.19 24.533a3.056 3.056 0 01-3.047-3.047 3.056 3.056 0 013.047-3.048 3.056 3.056 0 013.048 3.048 3.056 3.056 0 01-3.048 3.047z`})})}function h5({children:e,className:t,...n}){return g.jsx(`button`,{type:`button`,className:Es([`react-flow__controls-button`,t]),...n,children:e})}var g5=e=>({isInteractive:e.nodesDraggable||e.nodesConnectable||e.elementsSelectable,minZoomReached:e.transform[2]<=e.minZoom,maxZoomReached:e.transform[2]>=e.maxZoom,ariaLabelConfig:e.ariaLabelConfig});function _5({style:e,showZoom:t=!0,showFitView:n=!0,showInteractive:r=!0,fitViewOptions:i,onZoomIn:a,onZoomOut:o,onFitView:s,onInteractiveChange:c,className:l,children:u,position:d=`bottom-left`,orientation:f=`vertical`,"aria-label":p}){let m=_4(),{isInteractive:h,minZoomReached:_,maxZoomReached:v,ariaLabelConfig:y}=Z(g5,p4),{zoomIn:b,zoomOut:x,fitView:S}=f6();return g.jsxs(e3,{className:Es([`react-flow__controls`,f===`horizontal`?`horizontal`:`vertical`,l]),position:d,style:e,"data-testid":`rf__controls`,"aria-label":p??y[`controls.ariaLabel`],children:[t&&g.jsxs(g.Fragment,{children:[g.jsx(h5,{onClick:()=>{b(),a?.()},className:`react-flow__controls-zoomin`,title:y[`controls.zoomIn.ariaLabel`],"aria-label":y[`controls.zoomIn.ariaLabel`],disabled:v,children:g.jsx(u5,{})}),g.jsx(h5,{onClick:()=>{x(),o?.()},className:`react-flow__controls-zoomout`,title:y[`controls.zoomOut.ariaLabel`],"aria-label":y[`controls.zoomOut.ariaLabel`],disabled:_,children:g.jsx(d5,{})})]}),n&&g.jsx(h5,{className:`react-flow__controls-fitview`,onClick:()=>{S(i),s?.()},title:y[`controls.fitView.ariaLabel`],"aria-label":y[`controls.fitView.ariaLabel`],children:g.jsx(f5,{})}),r&&g.jsx(h5,{className:`react-flow__controls-interactive`,onClick:()=>{m.setState({nodesDraggable:!h,nodesConnectable:!h,elementsSelectable:!h}),c?.(!h)},title:y[`controls.interactive.ariaLabel`],"aria-label":y[`controls.interactive.ariaLabel`],children:h?g.jsx(m5,{}):g.jsx(p5,{})}),u]})}_5.displayName=`Controls`,f.memo(_5);var v5=f.memo(function({id:e,x:t,y:n,width:r,height:i,style:a,color:o,strokeColor:s,strokeWidth:c,className:l,borderRadius:u,shapeRendering:d,selected:f,onClick:p}){let{background:m,backgroundColor:h}=a||{},_=o||m||h;return g.jsx(`rect`,{className:Es([`react-flow__minimap-node`,{selected:f},l]),x:t,y:n,rx:u,ry:u,width:r,height:i,style:{fill:_,stroke:s,strokeWidth:c},shapeRendering:d,onClick:p?t=>p(t,e):void 0})}),y5=e=>e.nodes.map(e=>e.id),b5=e=>e instanceof Function?e:()=>e,x5=f.memo(function({id:e,nodeColorFunc:t,nodeStrokeColorFunc:n,nodeClassNameFunc:r,nodeBorderRadius:i,nodeStrokeWidth:a,shapeRendering:o,NodeComponent:s,onClick:c}){let{node:l,x:u,y:d,width:f,height:p}=Z(t=>{let n=t.nodeLookup.get(e);if(!n)return{node:void 0,x:0,y:0,width:0,height:0};let r=n.internals.userNode,{x:i,y:a}=n.internals.positionAbsolute,{width:o,height:s}=g0(r);return{node:r,x:i,y:a,width:o,height:s}},p4);return!l||l.hidden||!_0(l)?null:g.jsx(s,{x:u,y:d,width:f,height:p,style:l.style,selected:!!l.selected,className:r(l),color:t(l),borderRadius:i,strokeColor:n(l),strokeWidth:a,shapeRendering:o,onClick:c,id:l.id})}),S5=f.memo(function({nodeStrokeColor:e,nodeColor:t,nodeClassName:n=``,nodeBorderRadius:r=5,nodeStrokeWidth:i,nodeComponent:a=v5,onClick:o}){let s=Z(y5,p4),c=b5(t),l=b5(e),u=b5(n),d=typeof window>`u`||window.chrome?`crispEdges`:`geometricPrecision`;return g.jsx(g.Fragment,{children:s.map(e=>g.jsx(x5,{id:e,nodeColorFunc:c,nodeStrokeColorFunc:l,nodeClassNameFunc:u,nodeBorderRadius:r,nodeStrokeWidth:i,NodeComponent:a,onClick:o,shapeRendering:d},e))})}),C5=200,w5=150,T5=e=>!e.hidden,E5=e=>{let t={x:-e.transform[0]/e.transform[2],y:-e.transform[1]/e.transform[2],width:e.width/e.transform[2],height:e.height/e.transform[2]},n=!1;for(let t of e.nodeLookup.values())if(!t.hidden){n=!0;break}return{viewBB:t,boundingRect:n?n0(f1(e.nodeLookup,{filter:T5}),t):t,rfId:e.rfId,panZoom:e.panZoom,translateExtent:e.translateExtent,flowWidth:e.width,flowHeight:e.height,ariaLabelConfig:e.ariaLabelConfig}},e7=(e,t)=>e.x===t.x&&e.y===t.y&&e.width===t.width&&e.height===t.height,t7=(e,t)=>e7(e.viewBB,t.viewBB)&&e7(e.boundingRect,t.boundingRect)&&e.rfId===t.rfId&&e.panZoom===t.panZoom&&e.translateExtent===t.translateExtent&&e.flowWidth===t.flowWidth&&e.flowHeight===t.flowHeight&&e.ariaLabelConfig===t.ariaLabelConfig,n7=`react-flow__minimap-desc`;function r7({style:e,className:t,nodeStrokeColor:n,nodeColor:r,nodeClassName:i=``,nodeBorderRadius:a=5,nodeStrokeWidth:o,nodeComponent:s,bgColor:c,maskColor:l,maskStrokeColor:u,maskStrokeWidth:d,position:p=`bottom-right`,onClick:m,onNodeClick:h,pannable:_=!1,zoomable:v=!1,ariaLabel:y,inversePan:b,zoomStep:x=1,offsetScale:S=5}){let C=_4(),w=f.useRef(null),{boundingRect:T,panZoom:E,viewBB:D,rfId:O,translateExtent:k,flowWidth:A,flowHeight:j,ariaLabelConfig:M}=Z(E5,t7),ee=e?.width??C5,N=e?.height??w5,te=T.width/ee,ne=T.height/N,P=Math.max(te,ne),re=P*ee,ie=P*N,F=S*P,ae=T.x-(re-T.width)/2-F,oe=T.y-(ie-T.height)/2-F,se=re+F*2,ce=ie+F*2,le=`${n7}-${O}`,ue=f.useRef(0),de=f.useRef();ue.current=P,f.useEffect(()=>{let e=C.getState().panZoom;if(w.current&&e)return de.current=t2({domNode:w.current,panZoom:e,getTransform:()=>C.getState().transform,getViewScale:()=>ue.current}),()=>{de.current?.destroy()}},[E]),f.useEffect(()=>{de.current?.update({translateExtent:k,width:A,height:j,inversePan:b,pannable:_,zoomStep:x,zoomable:v})},[_,v,b,x,k,A,j]);let I=m?e=>{let[t,n]=de.current?.pointer(e)||[0,0];m(e,{x:t,y:n})}:void 0,L=f.useCallback((e,t)=>{let n=C.getState().nodeLookup.get(t).internals.userNode;h?.(e,n)},[h]),fe=h?L:void 0,pe=y??M[`minimap.ariaLabel`];return g.jsx(e3,{position:p,style:{...e,"--xy-minimap-background-color-props":typeof c==`string`?c:void 0,"--xy-minimap-mask-background-color-props":typeof l==`string`?l:void 0,"--xy-minimap-mask-stroke-color-props":typeof u==`string`?u:void 0,"--xy-minimap-mask-stroke-width-props":typeof d==`number`?d*P:void 0,"--xy-minimap-node-background-color-props":typeof r==`string`?r:void 0,"--xy-minimap-node-stroke-color-props":typeof n==`string`?n:void 0,"--xy-minimap-node-stroke-width-props":typeof o==`number`?o:void 0},className:Es([`react-flow__minimap`,t]),"data-testid":`rf__minimap`,children:g.jsxs(`svg`,{width:ee,height:N,viewBox:`${ae} ${oe} ${se} ${ce}`,className:`react-flow__minimap-svg`,role:`img`,"aria-labelledby":le,ref:w,onClick:I,children:[pe&&g.jsx(`title`,{id:le,children:pe}),g.jsx(S5,{onClick:fe,nodeColor:r,nodeStrokeColor:n,nodeBorderRadius:a,nodeClassName:i,nodeStrokeWidth:o,nodeComponent:s}),g.jsx(`path`,{className:`react-flow__minimap-mask`,d:`M${ae-F},${oe-F}h${se+F*2}v${ce+F*2}h${-se-F*2}z
        M${D.x},${D.y}h${D.width}v${D.height}h${-D.width}z`,fillRule:`evenodd`,pointerEvents:`none`})]})})}r7.displayName=`MiniMap`,f.memo(r7);var i7=e=>t=>e?`${Math.max(1/t.transform[2],1)}`:void 0,a7={[g2.Line]:`right`,[g2.Handle]:`bottom-right`};f.memo(function({nodeId:e,position:t,variant:n=g2.Handle,className:r,style:i=void 0,children:a,color:o,minWidth:s=10,minHeight:c=10,maxWidth:l=Number.MAX_VALUE,maxHeight:u=Number.MAX_VALUE,keepAspectRatio:d=!1,resizeDirection:p,autoScale:m=!0,shouldResize:h,onResizeStart:_,onResize:v,onResizeEnd:y}){let b=rb(),x=typeof e==`string`?e:b,S=_4(),C=f.useRef(null),w=n===g2.Handle,T=Z(f.useCallback(i7(w&&m),[w,m]),p4),E=f.useRef(null),D=t??a7[n];f.useEffect(()=>{if(C.current&&x)return E.current||=e4({domNode:C.current,nodeId:x,getStoreItems:()=>{let{nodeLookup:e,transform:t,snapGrid:n,snapToGrid:r,nodeOrigin:i,domNode:a}=S.getState();return{nodeLookup:e,transform:t,snapGrid:n,snapToGrid:r,nodeOrigin:i,paneDomNode:a}},onChange:(e,t)=>{let{triggerNodeChanges:n,nodeLookup:r,parentLookup:i,nodeOrigin:a}=S.getState(),o=[],s={x:e.x,y:e.y},c=r.get(x);if(c&&c.expandParent&&c.parentId){let t=c.origin??a,n=e.width??c.measured.width??0,l=e.height??c.measured.height??0,u=py([{id:c.id,parentId:c.parentId,rect:{width:n,height:l,...v0({x:e.x??c.position.x,y:e.y??c.position.y},{width:n,height:l},c.parentId,r,t)}}],r,i,a);o.push(...u),s.x=e.x?Math.max(t[0]*n,e.x):void 0,s.y=e.y?Math.max(t[1]*l,e.y):void 0}if(s.x!==void 0&&s.y!==void 0){let e={id:x,type:`position`,position:{...s}};o.push(e)}if(e.width!==void 0&&e.height!==void 0){let t={id:x,type:`dimensions`,resizing:!0,setAttributes:p?p===`horizontal`?`width`:`height`:!0,dimensions:{width:e.width,height:e.height}};o.push(t)}for(let e of t){let t={...e,type:`position`};o.push(t)}n(o)},onEnd:({width:e,height:t})=>{let n={id:x,type:`dimensions`,resizing:!1,dimensions:{width:e,height:t}};S.getState().triggerNodeChanges([n])}}),E.current.update({controlPosition:D,boundaries:{minWidth:s,minHeight:c,maxWidth:l,maxHeight:u},keepAspectRatio:d,resizeDirection:p,onResizeStart:_,onResize:v,onResizeEnd:y,shouldResize:h}),()=>{E.current?.destroy()}},[D,s,c,l,u,d,_,v,y,h]);let O=D.split(`-`);return g.jsx(`div`,{className:Es([`react-flow__resize-control`,`nodrag`,...O,n,r]),ref:C,style:{...i,scale:T,...o&&{[w?`backgroundColor`:`borderColor`]:o}},children:a})});var o7=4,s7=4,[c7,l7]=[8,4.5],u7=4,[d7,f7]=[c7+u7,19],p7=16;function m7(e,t){let n=h7(e),r=new Map(n.map((e,t)=>[e.left,t])),i=[],a=t.map(e=>_7(e,n,r.get(e.from.x),r.get(e.to.x)));for(let e of n)e.passages.forEach(b7);for(let[e,n]of t.entries())n.from.x!==n.to.x&&(i[e]=x7(n,a[e]));let o=[...t.entries()].filter(([,e])=>e.from.x===e.to.x);for(let[e,t]of B(o,([,e])=>e.from.x)){let[a,o]=[n[r.get(e)],n[r.get(e)+1]],s=o?o.left-a.right-d7:f7,c=C7(t.map(([,e])=>e),a,s);t.forEach(([e],t)=>i[e]=c[t])}return i}function h7(e){return[...B(e,e=>e.x)].map(([e,t])=>{let n=t.toSorted((e,t)=>e.y-t.y),r=[-1/0,...n.map(e=>e.y+e.height+o7)].map((e,t)=>({top:e,bottom:(n[t]?.y??1/0)-o7,crossings:[]}));return{left:e,right:e+n[0].width,boxes:n,passages:r}}).sort((e,t)=>e.left-t.left)}var g7=e=>e.to.x>e.from.x?e.forward:e.backward;function _7(e,t,n,r){let[i,a]=g7(e),o=Math.sign(r-n),s=new Map(e.waypoints.map(e=>[e.x,e.y])),c=[];for(let e=n+o;e!==r;e+=o){let{left:o,right:l,passages:u}=t[e],d=s.get(o)??i+(a-i)*(e-n)/(r-n),f={left:o,right:l,y:d};v7(u,d).crossings.push(f),c.push(f)}return c}function v7(e,t){let[n,r]=[0,e.length-1];for(;n<r;){let i=n+r>>1;e[i].bottom<t?n=i+1:r=i}let[i,a]=[e[n-1],e[n]];return i&&t-i.bottom<a.top-t?i:a}var y7=12;function b7({top:e,bottom:t,crossings:n}){if(n.length===0)return;n.sort((e,t)=>e.y-t.y);let r=e>-1/0?e:Math.min(n[0].y,t-y7),i=t<1/0?t:Math.max(n.at(-1).y,e+y7),a=Math.min(s7,(i-r)/n.length);n.reduce((e,t)=>(t.y=Math.max(t.y,e))+a,r),n.reduceRight((e,t)=>(t.y=Math.min(t.y,e))-a,i)}function x7(e,t){let n=e.to.x>e.from.x,[r,i]=g7(e),{base:a,arrow:o}=E7({x:n?e.to.x-e.inset:e.to.x+e.to.width,y:i},{x:n?1:-1,y:0}),s={x:e.from.x+(n?e.from.width:0),y:r},c=`M${s.x} ${s.y}`;for(let{left:e,right:r,y:i}of t){let[t,a]=n?[e,r]:[r,e];c+=`${S7(s,{x:t,y:i})}L${a} ${i}`,s={x:a,y:i}}return{path:c+S7(s,a),arrow:o}}function S7(e,t){let n=(e.x+t.x)/2;return e.y===t.y?`L${t.x} ${t.y}`:`C${n} ${e.y} ${n} ${t.y} ${t.x} ${t.y}`}function C7(e,{right:t,boxes:n},r){let i=({from:e,to:t})=>n[n.indexOf(e)+1]===t&&t.y-e.y-e.height>=p7,a=T7(e.filter(e=>!i(e))),o=Math.min(s7,(r-d7)/Math.max(1,...a.values()));return e.map(e=>{if(i(e)){let t=e.from.x+e.from.width/2,{base:n,arrow:r}=E7({x:t,y:e.to.y},{x:0,y:1});return{path:`M${t} ${e.from.y+e.from.height}L${t} ${n.y}`,arrow:r}}let[n,r]=w7(e),s=t+d7+o*a.get(e),{base:c,arrow:l}=E7({x:t,y:r},{x:-1,y:0}),[u,d]=[s-u7,Math.sign(r-n)*u7];return{path:`M${t} ${n}L${u} ${n}Q${s} ${n} ${s} ${n+d}L${s} ${r-d}Q${s} ${r} ${u} ${r}L${c.x} ${r}`,arrow:l}})}var w7=e=>[e.forward[0],e.backward[1]];function T7(e){let t=e.map(e=>({c:e,top:Math.min(...w7(e)),bottom:Math.max(...w7(e))})),n=[];for(let e of t.sort((e,t)=>e.bottom-e.top-(t.bottom-t.top))){let t=n.find(t=>t.every(t=>t.bottom<e.top||t.top>e.bottom));t?t.push(e):n.push([e])}return new Map(n.flatMap((e,t)=>e.map(({c:e})=>[e,t])))}function E7(e,{x:t,y:n}){let r={x:e.x-t*c7,y:e.y-n*c7},i=e=>`L${r.x+e*n*l7} ${r.y+e*t*l7}`;return{base:r,arrow:`M${e.x} ${e.y}${i(1)}${i(-1)}Z`}}var e9=.92,t9=({label:e})=>12+16*(e.lines.length+Math.max(1,e.qualifier.length)),n9=e=>e.rows.length>(e.mostRows??1/0)+1,r9=e=>n9(e)?e.mostRows:e.rows.length;function i9(e){let t=r9(e)+Number(n9(e))+Number(e.moreRows>0)+Number(e.copies.length>0);return t9(e)+(t>0?t*20+5:0)}function a9(e,t){let n=t?e.rows.findIndex(e=>e.id===t):-1;return n<0?22:t9(e)+2+(n+.5)*20}function o9(e){let t=new Map(e.cards.map(e=>[e.id,{card:e,node:e.id,top:0}]));for(let n of e.stacks){let e=0;for(let r of n){let{card:i}=t.get(r);t.set(r,{card:i,node:n[0],top:e}),e+=i9(i)+26}}return t}function s9(e,t,n){let r=o9(e),i=new Map;for(let{card:t,node:a,top:o}of r.values()){let r=i.get(a)??{id:a,width:0,height:0,lane:e.lanes?t.region:``};i.set(a,{...r,width:Math.max(r.width,t.width),height:Math.max(r.height,o+i9(t)),...n?.[a]&&{y:n[a].y}})}let a=e.lines.map(e=>{let[t,n]=[r.get(e.from),r.get(e.to)],[i,a]=[t.top+a9(t.card,e.fromRow),n.top+a9(n.card,e.toRow)];return{from:t.node,to:n.node,fromY:i,toY:a,weight:e.weight}}),o=e.cards.some(e=>e.producers.length+e.before+e.after>0);return{nodes:[...i.values()],edges:a,options:{leastGap:o?48:32,...t&&{room:t}}}}var c9=10,l9=13;function u9(e,t){let n=o9(e),r=new Map;for(let[e,{card:i,node:a,top:o}]of n){let{x:n,y:s,width:c}=t.nodes[a];r.set(e,{x:n,y:Math.round(s+o),width:c,height:i9(i)})}let i=e.lines.map((e,i)=>{let[a,o]=[n.get(e.from).card,n.get(e.to).card],[s,c]=[r.get(e.from),r.get(e.to)],[l,u]=[s.y+a9(a,e.fromRow),c.y+a9(o,e.toRow)];return{from:s,to:c,forward:[l,u],backward:[l+(e.fromRow?0:l9),u+(e.toRow?0:l9)],inset:o.producers.length>0&&!e.toRow?c9:0,waypoints:t.waypoints[i]}}),a=m7([...r.values()],i);return{boxes:r,routes:e.lines.map((e,t)=>({line:e,...a[t]}))}}function d9(e){return e.unseen?[3,6]:e.declared?[10,4,1,4]:e.coarse||e.status===`gone`?[6,5]:e.provisional?[1,4]:[]}var f9=e=>e.faded?.3:e.unseen?.5:1,p9={left:28,right:20,top:16,bottom:40},m9=({width:e,height:t})=>({width:e-p9.left-p9.right,height:t-p9.top-p9.bottom}),h9={MISSED:0,AT_RISK:0,UNKNOWN:1,SAFE:2},g9=e=>e.toSorted((e,t)=>h9[e.state]-h9[t.state]||e.priority.localeCompare(t.priority)),_9=({deadlines:e,complete:t})=>g9(e).filter(e=>e.state===`UNKNOWN`?!t:e.state!==`SAFE`),v9=e=>e.compare?null:e.at||null,y9=e=>`${e.node.name}: ${e.evidence}`,b9=3e4,x9=e=>e.kind===`GROUP`?e.rows.map(e=>e.id):[e.id];function S9(e,t){let n=e.cards.flatMap(x9).sort(),r=li(En,{of:n,at:v9(t)},{enabled:n.length>0,keep:!0,refresh:b9}),i=r.data?.health.unhealthy,a=function(e){let t=li(er,e?{at:e}:{},{refresh:b9}).data?.deadlines;return d.useMemo(()=>t?_9(t):[],[t])}(v9(t));return[d.useMemo(()=>{let t=new Map(i?.map(e=>[e.id,e.problems.map(y9)]));for(let{node:e,reason:n}of a)t.set(e.id,[...t.get(e.id)??[],`${e.name} ${n}`]);let n=e.cards.map(e=>{let n=x9(e).flatMap(e=>t.get(e)??[]);return n.length>0?{...e,problems:n}:e});return n.some(e=>e.problems)?{...e,cards:n}:e},[e,i,a]),r]}function C9({problems:e=[]}){if(e.length===0)return null;let t=e.join(`
`);return g.jsx(`span`,{className:`problem-mark`,role:`img`,title:t,"aria-label":t,children:g.jsx(uo,{size:15,"aria-hidden":`true`})})}function w9({notices:e=[]}){if(e.length===0)return null;let t=e.map(e=>e.text).join(`
`);return g.jsx(`span`,{className:`notice-mark`,role:`img`,title:t,"aria-label":t,children:g.jsx(oo,{size:14,"aria-hidden":`true`})})}var T9=21,E9=248,eS=10,tS=4,nS=45,rS=(e,t,n,r)=>i=>t(i,n,r)<=e;function iS(e,t){if(t(e))return[e];let n=e.split(/(?<=[_./ :-])(?![_./ :-])/).flatMap(e=>t(e)?[e]:[...e]),r=[``];for(let e of n)t(r.at(-1)+e)?r[r.length-1]+=e:r.push(e);return r}function aS(e,t){if(t(e))return e;let n=[...e],r=e=>[...n.slice(0,Math.ceil(e/2)),`…`,...n.slice(n.length-Math.floor(e/2))].join(``),[i,a]=[1,n.length];for(;a-i>1;){let e=i+a>>1;t(r(e))?i=e:a=e}return r(i)}function oS(e){let t=e.map(e=>e.split(/(?<=[_./ :-])/)),n=Math.min(...t.map(e=>e.length)),r=e=>t.every(n=>n.at(e)===t[0].at(e)),[i,a]=[0,0];for(;i<n-1&&r(i);)i++;for(;i+a<n-1&&r(-a-1);)a++;return t.map(e=>(i>0?`…`:``)+e.slice(i,e.length-a).join(``)+(a>0?`…`:``))}function sS(e,t){let n=new Map;for(let r of e){let e=n.get(t(r));e?e.push(r):n.set(t(r),[r])}return[...n.values()].filter(e=>e.length>1)}var cS=e=>[e.prefix+e.lines.join(``),...e.qualifiers].join(`
`),lS=e=>e.split(/(?<=[./])/).at(-1)??``,uS=e=>e.replace(/[./]$/,``),dS=[e=>e.prefix?``:uS(lS(e.card.path)),e=>e.card.region,e=>e.card.system,e=>uS(e.card.path.slice(0,-lS(e.card.path).length)),e=>e.card.server,e=>e.card.detail];function fS(e){for(let t of dS)for(let n of sS(e,cS)){let e=n.map(t);new Set(e).size>1&&n.forEach((t,n)=>e[n]&&t.qualifiers.push(e[n]))}for(let t of sS(e,cS))t.sort((e,t)=>e.card.id.localeCompare(t.card.id)).forEach((e,t)=>e.qualifiers.push(`#${t+1}`))}function pS(e,t,n){let r=(e.tags.length>0?16:0)+(e.pinned?20:0)+(e.global?20:0),i=t-nS-r-(e.notices?.length?22:0),a=lS(e.path),o=n(a,12)+n(e.name,13,650)<=i&&a.length<=eS?a:``,s=!o&&a.endsWith(`.`)&&e.kind!==`GROUP`?[uS(a)]:[];return{card:e,room:i,prefix:o,lines:iS(e.name,rS(i,n,13,650)),qualifiers:s}}function mS(e,t){let n=(e,n)=>{let r=rS(e.room,t,13,650);e.lines=iS(aS(n,e=>iS(e,r).length<=tS),r)},r=e.filter(e=>e.lines.length>tS);for(let e of r)n(e,e.card.name);for(let e of sS(r,cS)){let t=e.map(e=>e.card.name);new Set(t).size>1&&oS(t).forEach((t,r)=>n(e[r],t))}}function hS({card:e,room:t,prefix:n,lines:r},i,a,o){let s=o(n,12)+Math.max(...r.map(e=>o(e,13,650))),c=[i.at(-1),e.summary].filter(Boolean).join(` · `),l=e=>38+o(e.name,12,e.lit?600:400)+o(e.shortType,12),u=[s+a-t,...[...i,c].map(e=>nS+o(e,12,550)),...e.rows.map(l),e.rows.length>0?150:0],d=Math.min(E9,Math.max(a,...e.rows.filter(e=>e.lit).map(l)));return Math.ceil(Math.min(d,Math.max(...u)))}function gS(e,t,n=E9){let r=e.map(e=>pS(e,n,t));mS(r,t),fS(r);let i=r.map(e=>{let r=rS(n-nS,t,12,550),i=e.qualifiers.length>0?iS(e.qualifiers.join(` · `),r):[],a=hS(e,i,n,t),o=aS(e.card.name,rS(a-18,t,T9,650));return{...e.card,width:a,label:{prefix:e.prefix,lines:e.lines,qualifier:i,distant:o}}});for(let e of sS(i,e=>e.label.distant))oS(e.map(e=>e.name)).forEach((n,r)=>{e[r].label.distant=aS(n,rS(e[r].width-18,t,T9,650))});for(let e of sS(i,e=>e.label.distant).flat())e.label.distant=``;return i}var _S=document.createElement(`canvas`).getContext(`2d`),vS=rn,yS=new Map;function bS(e,t,n=400){if(e===``)return 0;let r=`${t} ${n} ${e}`,i=yS.get(r);return i===void 0&&(_S.font=`${n} ${t}px ${vS}`,i=_S.measureText(e).width,yS.size>5e4&&yS.clear(),yS.set(r,i)),i}var xS=(e,t,n,r=400)=>aS(e,e=>bS(e,n,r)<=t),SS={certain:`sensitive`,possible:`possiblySensitive`,loads:`loadsSensitive`};function CS({sensitivity:e}){return e?g.jsx(`i`,{className:`sensitive ${e}`,title:R(SS[e])}):null}var wS=()=>g.jsx(no,{className:`lock`,size:11,"aria-hidden":`true`}),TS=({activity:e})=>e===`ACTIVE`,ES=({probe:e})=>e===`NOT_SEEN`||e===`UNDECIDED`;function eC(e,t){let{edges:n,starts:r,storeOf:i}=e,a=new Set(r);for(let[e,o]of[[`from`,`to`],[`to`,`from`]]){let s=new Map;for(let r of n.filter(t)){let t=s.get(i(r[e]));t?t.push(r):s.set(i(r[e]),[r])}let c=new Set(r);for(let t of c){let n=i(t);for(let r of s.get(n)??[])(t===n||r[e]===t||r[e]===n)&&(c.add(r[o]),a.add(r[e]).add(r[o]))}}return a}function tC(e){let t=new Map,n=e.edges.filter(e=>!TS(e));if(n.length===0)return t;let r=t=>new Set([...t].map(e.storeOf)),[i,a]=[r(eC(e,()=>!0)),r(eC(e,TS))],o=new Map([...i].map(e=>[e,new Set]));for(let t of e.edges.filter(TS))o.get(e.storeOf(t.from))?.add(e.storeOf(t.to)),o.get(e.storeOf(t.to))?.add(e.storeOf(t.from));let s=(e,{activity:n,lastRunAt:r})=>{i.has(e)&&!a.has(e)&&!t.has(e)&&t.set(e,{activity:n,lastRunAt:r})};for(let t of n.toSorted((e,t)=>(t.lastRunAt??``).localeCompare(e.lastRunAt??``)))for(let n of[t.from,t.to])s(e.storeOf(n),t);for(let[e,n]of t)for(let t of o.get(e))s(t,n);return t}function nC(e,t){let n=new Set(e.edges.flatMap(e=>[e.from,e.to]).filter(t));if(n.size===0)return n;let r=eC(e,e=>!n.has(e.from)&&!n.has(e.to));return new Set([...n,...eC(e,()=>!0)].filter(e=>!r.has(e)))}var rC=[`certain`,`loads`,`possible`],iC=e=>ES(e)?rC.length:rC.indexOf(aC(e));function aC(e){return e.exposure===`LOADS`||ES(e)?`loads`:e.possible?`possible`:`certain`}var oC=/^(pii|sensitive|confidential|personal|secret|gdpr|phi|pci)/i,sC=/^(false|no|none|0)$/i;function cC(e,t){let n=e=>e!==null&&t.indexOf(e)>=Math.floor(t.length/2),[r]=e.filter(e=>!sC.test(e.value??``)&&(oC.test(e.name)||n(e.level))).sort((e,t)=>iC(e)-iC(t));return r?aC(r):``}var lC=d.createContext([]),uC=()=>d.useContext(lC),dC={TABLE:Co,VIEW:es,MATERIALIZED_VIEW:es,TOPIC:_o,STREAM:_o,KEY_VALUE:is,FILE:xa,API:la,ENDPOINT:la,PAGE:wi,DASHBOARD:Ta,CHART:da,METRIC:xo,MODEL:xo,GROUP:Ca,DATABASE:ya,WAREHOUSE:ns,COLUMN:ha,EVENT:is,RESTRICTED:no};function fC({kind:e,size:t=15}){let n=dC[e]??yo;return g.jsx(n,{size:t,strokeWidth:1.75,"aria-hidden":`true`})}function pC({card:{label:e,summary:t,count:n,kind:r}}){let i=uC().length>0?R(`atLeast`,R(`dataStores`,n)):R(`dataStores`,n),a=e.qualifier.join(``).split(` · `),o=t.split(` · `).filter(e=>!a.includes(e)).join(` · `);return g.jsxs(g.Fragment,{children:[g.jsxs(`span`,{className:`name`,children:[g.jsx(`small`,{children:e.prefix}),g.jsx(`span`,{className:`near`,children:e.lines.map((e,t)=>g.jsx(`span`,{children:e},t))})]}),g.jsxs(`span`,{className:`quiet`,title:r===`GROUP`?i:void 0,children:[g.jsx(`span`,{className:`qualifier`,children:e.qualifier.join(`
`)}),a[0]&&o&&` · `,o]}),e.distant&&g.jsx(`span`,{className:`distant`,children:e.distant})]})}function mC({row:e,text:t,width:n,tabIndex:r,select:i}){let a=cC(e.tags,bs()),o=n-22-(a?13:0)-(e.restricted?18:0),s=e.lit?600:400,c=bS(e.name,12,s)+8+bS(e.shortType,12)<=o;return g.jsxs(`button`,{tabIndex:r,"data-row":e.id,className:e.lit?`lit`:e.status,onClick:i,title:`${e.name} ${e.type}`,children:[e.restricted&&g.jsx(wS,{}),g.jsx(`span`,{children:xS(bS(e.name,12,s)<=o?e.name:t,o,12,s)}),g.jsx(CS,{sensitivity:a}),c&&g.jsx(`small`,{children:e.shortType})]})}var hC=45,gC=20;function _C({card:e,width:t,tabIndex:n,actions:r}){let[i,a]=d.useState(``),[o,s]=d.useState(!1),c=d.useMemo(()=>function(e,t){let n=sS([...new Set(e)],e=>aS(e,t));return new Map(n.flatMap(e=>oS(e).map((t,n)=>[e[n],t])))}(e.rows.map(e=>e.name),e=>bS(e,12)<=t-hC),[e.rows,t]),l=(t,i)=>t.map(t=>g.jsx(`li`,{children:g.jsx(mC,{row:t,text:c.get(t.name)??t.name,width:i,tabIndex:n,select:()=>r.select(e,t.id)})},t.id));if(!n9(e))return l(e.rows,t);let u=e.rows.filter(e=>e.name.toLowerCase().includes(i.trim().toLowerCase())),f=R(e.kind===`GROUP`?`filterTables`:`filterColumns`);return g.jsxs(g.Fragment,{children:[g.jsxs(`li`,{className:`filter nopan`,children:[g.jsx(`input`,{type:`search`,ref:(e.kind,null),tabIndex:n,value:i,placeholder:f,"aria-label":f,onChange:e=>a(e.target.value)}),g.jsx(`small`,{children:i?R(`hopsOf`,u.length,e.rows.length):`↕ ${e.rows.length}`})]}),g.jsx(`li`,{children:g.jsx(`ul`,{className:`scrolling nowheel nopan`,tabIndex:0,"aria-label":e.name,style:{height:r9(e)*20},onScroll:()=>s(!0),children:l(o?u:u.slice(0,r9(e)+gC),t-10)})})]})}var vC=d.memo(function({card:e,width:t,tabIndex:n,actions:r}){let i=cC(e.tags,bs());return g.jsxs(`div`,{className:`card ${e.tone} ${e.status} ${e.restricted?`restricted`:``} ${e.faded?`faded`:``} ${e.possible?`possible`:``}`,"data-card":e.id,"data-kind":e.kind,title:e.fullName,children:[e.producers.length>0&&g.jsx(`button`,{tabIndex:n,className:`gear`,onClick:()=>r.showProcess(e.producers[0].id),"aria-label":`${R(`producers`)} ${e.producers.map(e=>e.name).join(`, `)}`,title:e.producers.map(e=>e.name).join(`
`),children:g.jsx(yo,{size:12,"aria-hidden":`true`})}),g.jsxs(`button`,{tabIndex:n,className:`head`,style:{height:t9(e)-2},onClick:()=>r.select(e),"aria-pressed":e.tone===`selected`,children:[g.jsx(fC,{kind:e.icon}),g.jsx(pC,{card:e}),g.jsxs(`span`,{className:`marks`,children:[g.jsx(CS,{sensitivity:i}),g.jsx(w9,{notices:e.notices}),e.pinned&&g.jsx(po,{size:12,"aria-label":R(`pinned`)}),e.global&&g.jsx(sa,{size:12,"aria-label":R(`global`)})]})]}),g.jsx(C9,{...e.problems&&{problems:e.problems}}),e.before>0&&g.jsxs(`button`,{tabIndex:n,className:`grow before`,onClick:()=>r.grow(e,`<`),"aria-label":`${R(`up`)}: ${R(`more`,e.before)}`,children:[`+`,e.before]}),e.after>0&&g.jsxs(`button`,{tabIndex:n,className:`grow after`,onClick:()=>r.grow(e,`>`),"aria-label":`${R(`down`)}: ${R(`more`,e.after)}`,children:[`+`,e.after]}),e.rows.length+e.copies.length>0&&g.jsxs(`ul`,{children:[g.jsx(_C,{card:e,width:t,tabIndex:n,actions:r}),e.moreRows>0&&g.jsx(`li`,{children:g.jsx(`button`,{tabIndex:n,className:`more`,onClick:()=>r.showRows(e),children:R(`moreColumns`,e.moreRows)})}),e.copies.length>0&&g.jsx(`li`,{children:g.jsxs(`button`,{tabIndex:n,className:`more copies`,"data-copies":e.copies.map(e=>e.id).join(` `),onClick:()=>r.unfold(e),title:[R(`unfold`),...e.copies.map(e=>e.name)].join(`
`),children:[g.jsx(_a,{size:12,"aria-hidden":`true`}),R(`copies`,e.copies.length)]})})]})]})}),yC=18,bC=7,xC=36,SC=[2.4,1.8,1.4,1,.7],CC=16,wC=200;function TC(e,t,{room:n,leastGap:r=40}={}){let i=performance.now()+wC,a=new Map(e.map((e,t)=>[e.id,t])),o=[];t.forEach((e,t)=>{let n=a.get(e.from),r=a.get(e.to);n!==void 0&&r!==void 0&&n!==r&&o.push({edge:t,from:n,to:r,reversed:!1})}),ew(e.length,o,t);let s=tw(e.length,o),c=[...new Set(e.map(e=>e.lane))].sort(),l=e.map((e,t)=>({node:t,layer:s[t],lane:c.indexOf(e.lane),width:e.width,height:e.height,gap:yC,y:e.y??0,order:0,left:[],right:[]})),u=Array.from({length:Math.max(0,...s)+1},()=>[]),d=t.map(()=>[]);for(let e of o){let n=t[e.edge],[r,i]=[l[e.from],e.reversed?n.toY:n.fromY],a=l[e.to];for(let t=r.layer+1;t<a.layer;t++){let n=t-l[e.from].layer<=a.layer-t?l[e.from]:a,o={node:-1,layer:t,lane:n.lane,width:0,height:0,gap:bC,y:(r.y+a.y)/2,order:0,left:[],right:[]};l.push(o),d[e.edge].push(o),EC(r,o,i,0),r=o,i=0}EC(r,a,i,e.reversed?n.fromY:n.toY)}for(let e of l)u[e.layer].push(e);nw(u,e.some(e=>e.y!==void 0),i);let f=[];for(let t of n?e.length>60?SC.slice(-1):SC:[1]){for(let e of l)e.gap=t*(e.node<0?bC:yC);if(f=aw(u,c,t,i),n&&(f.at(-1)?.bottom??0)<=n.height)break}let p={nodes:{},waypoints:[],lanes:f,width:0,height:f.at(-1)?.bottom??0},m=u.map(e=>Math.max(0,...e.map(e=>e.width))),h=u.slice(0,-1).map(e=>24+Math.min(70,3*e.reduce((e,t)=>e+t.right.length,0))),g=e=>e.reduce((e,t)=>e+t,0),_=n?n.width-g(m)-h.length*r:1/0,v=n&&_<-n.width/4?.5:Math.max(0,Math.min(1,_/Math.max(1,g(h)))),y=[0];h.forEach((e,t)=>y.push(y[t]+m[t]+r+Math.floor(e*v))),p.width=u.length>0?y.at(-1)+m.at(-1):0;for(let t of l)t.node>=0&&(p.nodes[e[t.node].id]={x:y[t.layer],y:t.y,width:m[t.layer]});return p.waypoints=d.map(e=>e.map(e=>({x:y[e.layer],y:e.y}))),p}function EC(e,t,n,r){e.right.push({slot:t,own:n,other:r}),t.left.push({slot:e,own:r,other:n})}function ew(e,t,n){let r=Array.from({length:e},()=>[]),i=Array.from({length:e},()=>[]),a=new Float64Array(e),o=new Float64Array(e);for(let e of t){let t=n[e.edge].weight??1;r[e.from].push({to:e.to,weight:t}),i[e.to].push({to:e.from,weight:t}),a[e.from]+=t,o[e.to]+=t}let s=new Int32Array(e).fill(-1),c=new Set(Array(e).keys()),l=0,u=e-1,d=(e,t)=>{s[e]=t,c.delete(e);for(let t of r[e])o[t.to]-=t.weight;for(let t of i[e])a[t.to]-=t.weight};for(;c.size>0;){let e=!1;for(let t of c){if(a[t]<1e-9)d(t,u--);else if(o[t]<1e-9)d(t,l++);else continue;e=!0}if(e)continue;let t=-1;for(let e of c)(t<0||a[e]-o[e]>a[t]-o[t])&&(t=e);d(t,l++)}for(let e of t)s[e.from]>s[e.to]&&(e.reversed=!0,[e.from,e.to]=[e.to,e.from])}function tw(e,t){let n=Array.from({length:e},()=>[]),r=Array.from({length:e},()=>[]);for(let e of t)n[e.to].push(e.from),r[e.from].push(e.to);let i=n.map(e=>e.length),a=[...Array(e).keys()].filter(e=>i[e]===0),o=Array(e).fill(0);for(let e=0;e<a.length;e++)for(let t of r[a[e]])o[t]=Math.max(o[t],o[a[e]]+1),--i[t]===0&&a.push(t);for(let e=0;e<8;e++)for(let t of e%2==0?a.toReversed():a){if(n[t].length+r[t].length===0)continue;let e=Math.max(0,...n[t].map(e=>o[e]+1)),i=r[t].length>0?Math.min(...r[t].map(e=>o[e]-1)):1/0,a=r[t].length>n[t].length?i:r[t].length<n[t].length?e:o[t];a!==1/0&&(o[t]=Math.min(i,Math.max(e,a)))}let s=Math.min(...o);return e>0?o.map(e=>e-s):o}function nw(e,t,n){let r=(e,t)=>{let n=new Map(e.map(e=>[e,t(e)]));e.sort((e,t)=>e.lane-t.lane||n.get(e)-n.get(t)||e.order-t.order),e.forEach((e,t)=>{e.order=t})},i=e=>e.slot.order+e.other/(e.slot.height+1),a=(e,t)=>{if(e.length===0)return t;let n=e.map(i).sort((e,t)=>e-t),r=n.length>>1;return n.length%2==1?n[r]:(n[r-1]+n[r])/2};e.forEach(e=>r(e,e=>t?e.y:0));let o=e.map(e=>[...e]),s=iw(e);for(let t=0;t<CC&&s>0&&performance.now()<n;t++){let n=t%2==0;for(let t of n?e:e.toReversed())r(t,e=>a(n?e.left:e.right,e.order));let i=iw(e);i<s&&(s=i,o=e.map(e=>[...e]))}for(e.forEach((e,t)=>e.splice(0,e.length,...o[t])),e.forEach(e=>e.forEach((e,t)=>{e.order=t}));rw(e)&&performance.now()<n;);}function rw(e){let t=!1,n=(e,t)=>{let n=0;for(let r of e)for(let e of t)(r.slot.order-e.slot.order||r.other-e.other)>0&&n++;return n};for(let r of e)for(let e=0;e+1<r.length;e++){let i=r[e],a=r[e+1];if(i.lane!==a.lane||i.left.length*a.left.length+i.right.length*a.right.length>2e3)continue;let o=n(i.left,a.left)+n(i.right,a.right);o===0||o<=n(a.left,i.left)+n(a.right,i.right)||(r[e]=a,r[e+1]=i,i.order=e+1,a.order=e,t=!0)}return t}function iw(e){let t=0;for(let n=0;n+1<e.length;n++){let r=1;for(;r<e[n+1].length;)r*=2;let i=new Int32Array(2*r);for(let a of e[n]){let e=a.right.map(e=>e.slot.order).sort((e,t)=>e-t);for(let n of e)for(let e=n+r;e>1;e>>=1)e%2==0&&(t+=i[e+1]);for(let t of e)for(let e=t+r;e>=1;e>>=1)i[e]++}}return t}function aw(e,t,n,r){let i=[],a=0;return t.forEach((t,o)=>{let s=e.map(e=>e.filter(e=>e.lane===o));for(let e of s){let t=0;for(let n of e)n.y=t,t+=n.height+n.gap}let c=Math.max(0,...s.map(e=>ow(e)));for(let e of s){let t=(c-ow(e))/2;for(let n of e)n.y+=t}for(let e=0;e<12&&performance.now()<r+100;e++){let t=e%2==0;for(let n of t?s:s.toReversed())sw(n,n=>{let r=(e<8?t?n.left:n.right:[...n.left,...n.right]).filter(e=>e.slot.lane===o);return r.length===0?{y:n.y,weight:.1}:{y:r.reduce((e,t)=>e+t.slot.y+t.other-t.own,0)/r.length,weight:n.node<0?4:1}})}let l=s.flat();if(l.length===0)return;let u=Math.min(...l.map(e=>e.y));for(let e of l)e.y+=a-u;let d=Math.max(...l.map(e=>e.y+e.height));i.push({name:t,top:a,bottom:d}),a=d+xC*n}),i}var ow=e=>e.length>0?e.at(-1).y+e.at(-1).height:0;function sw(e,t){let n=[],r=[],i=0;for(let a of e){r.push(i);let{y:e,weight:o}=t(a);for(n.push({sum:(e-i)*o,weight:o,count:1}),i+=a.height+a.gap;;){let e=n.at(-1),t=n.at(-2);if(!t||t.sum/t.weight<=e.sum/e.weight)break;n.pop(),t.sum+=e.sum,t.weight+=e.weight,t.count+=e.count}}let a=0;for(let t of n)for(let n=0;n<t.count;n++,a++)e[a].y=t.sum/t.weight+r[a]}var cw=`(function(){let e=[2.4,1.8,1.4,1,.7];function t(t,o,{room:s,leastGap:l=40}={}){let u=performance.now()+200,d=new Map(t.map((e,t)=>[e.id,t])),f=[];o.forEach((e,t)=>{let n=d.get(e.from),r=d.get(e.to);n!==void 0&&r!==void 0&&n!==r&&f.push({edge:t,from:n,to:r,reversed:!1})}),r(t.length,f,o);let p=i(t.length,f),m=[...new Set(t.map(e=>e.lane))].sort(),h=t.map((e,t)=>({node:t,layer:p[t],lane:m.indexOf(e.lane),width:e.width,height:e.height,gap:18,y:e.y??0,order:0,left:[],right:[]})),g=Array.from({length:Math.max(0,...p)+1},()=>[]),_=o.map(()=>[]);for(let e of f){let t=o[e.edge],[r,i]=[h[e.from],e.reversed?t.toY:t.fromY],a=h[e.to];for(let t=r.layer+1;t<a.layer;t++){let o=t-h[e.from].layer<=a.layer-t?h[e.from]:a,s={node:-1,layer:t,lane:o.lane,width:0,height:0,gap:7,y:(r.y+a.y)/2,order:0,left:[],right:[]};h.push(s),_[e.edge].push(s),n(r,s,i,0),r=s,i=0}n(r,a,i,e.reversed?t.fromY:t.toY)}for(let e of h)g[e.layer].push(e);a(g,t.some(e=>e.y!==void 0),u);let v=[];for(let n of s?t.length>60?e.slice(-1):e:[1]){for(let e of h)e.gap=n*(e.node<0?7:18);if(v=c(g,m,n,u),s&&(v.at(-1)?.bottom??0)<=s.height)break}let y={nodes:{},waypoints:[],lanes:v,width:0,height:v.at(-1)?.bottom??0},b=g.map(e=>Math.max(0,...e.map(e=>e.width))),x=g.slice(0,-1).map(e=>24+Math.min(70,3*e.reduce((e,t)=>e+t.right.length,0))),S=e=>e.reduce((e,t)=>e+t,0),C=s?s.width-S(b)-x.length*l:1/0,w=s&&C<-s.width/4?.5:Math.max(0,Math.min(1,C/Math.max(1,S(x)))),T=[0];x.forEach((e,t)=>T.push(T[t]+b[t]+l+Math.floor(e*w))),y.width=g.length>0?T.at(-1)+b.at(-1):0;for(let e of h)e.node>=0&&(y.nodes[t[e.node].id]={x:T[e.layer],y:e.y,width:b[e.layer]});return y.waypoints=_.map(e=>e.map(e=>({x:T[e.layer],y:e.y}))),y}function n(e,t,n,r){e.right.push({slot:t,own:n,other:r}),t.left.push({slot:e,own:r,other:n})}function r(e,t,n){let r=Array.from({length:e},()=>[]),i=Array.from({length:e},()=>[]),a=new Float64Array(e),o=new Float64Array(e);for(let e of t){let t=n[e.edge].weight??1;r[e.from].push({to:e.to,weight:t}),i[e.to].push({to:e.from,weight:t}),a[e.from]+=t,o[e.to]+=t}let s=new Int32Array(e).fill(-1),c=new Set(Array(e).keys()),l=0,u=e-1,d=(e,t)=>{s[e]=t,c.delete(e);for(let t of r[e])o[t.to]-=t.weight;for(let t of i[e])a[t.to]-=t.weight};for(;c.size>0;){let e=!1;for(let t of c){if(a[t]<1e-9)d(t,u--);else if(o[t]<1e-9)d(t,l++);else continue;e=!0}if(e)continue;let t=-1;for(let e of c)(t<0||a[e]-o[e]>a[t]-o[t])&&(t=e);d(t,l++)}for(let e of t)s[e.from]>s[e.to]&&(e.reversed=!0,[e.from,e.to]=[e.to,e.from])}function i(e,t){let n=Array.from({length:e},()=>[]),r=Array.from({length:e},()=>[]);for(let e of t)n[e.to].push(e.from),r[e.from].push(e.to);let i=n.map(e=>e.length),a=[...Array(e).keys()].filter(e=>i[e]===0),o=Array(e).fill(0);for(let e=0;e<a.length;e++)for(let t of r[a[e]])o[t]=Math.max(o[t],o[a[e]]+1),--i[t]===0&&a.push(t);for(let e=0;e<8;e++)for(let t of e%2==0?a.toReversed():a){if(n[t].length+r[t].length===0)continue;let e=Math.max(0,...n[t].map(e=>o[e]+1)),i=r[t].length>0?Math.min(...r[t].map(e=>o[e]-1)):1/0,a=r[t].length>n[t].length?i:r[t].length<n[t].length?e:o[t];a!==1/0&&(o[t]=Math.min(i,Math.max(e,a)))}let s=Math.min(...o);return e>0?o.map(e=>e-s):o}function a(e,t,n){let r=(e,t)=>{let n=new Map(e.map(e=>[e,t(e)]));e.sort((e,t)=>e.lane-t.lane||n.get(e)-n.get(t)||e.order-t.order),e.forEach((e,t)=>{e.order=t})},i=e=>e.slot.order+e.other/(e.slot.height+1),a=(e,t)=>{if(e.length===0)return t;let n=e.map(i).sort((e,t)=>e-t),r=n.length>>1;return n.length%2==1?n[r]:(n[r-1]+n[r])/2};e.forEach(e=>r(e,e=>t?e.y:0));let c=e.map(e=>[...e]),l=s(e);for(let t=0;t<16&&l>0&&performance.now()<n;t++){let n=t%2==0;for(let t of n?e:e.toReversed())r(t,e=>a(n?e.left:e.right,e.order));let i=s(e);i<l&&(l=i,c=e.map(e=>[...e]))}for(e.forEach((e,t)=>e.splice(0,e.length,...c[t])),e.forEach(e=>e.forEach((e,t)=>{e.order=t}));o(e)&&performance.now()<n;);}function o(e){let t=!1,n=(e,t)=>{let n=0;for(let r of e)for(let e of t)(r.slot.order-e.slot.order||r.other-e.other)>0&&n++;return n};for(let r of e)for(let e=0;e+1<r.length;e++){let i=r[e],a=r[e+1];if(i.lane!==a.lane||i.left.length*a.left.length+i.right.length*a.right.length>2e3)continue;let o=n(i.left,a.left)+n(i.right,a.right);o===0||o<=n(a.left,i.left)+n(a.right,i.right)||(r[e]=a,r[e+1]=i,i.order=e+1,a.order=e,t=!0)}return t}function s(e){let t=0;for(let n=0;n+1<e.length;n++){let r=1;for(;r<e[n+1].length;)r*=2;let i=new Int32Array(2*r);for(let a of e[n]){let e=a.right.map(e=>e.slot.order).sort((e,t)=>e-t);for(let n of e)for(let e=n+r;e>1;e>>=1)e%2==0&&(t+=i[e+1]);for(let t of e)for(let e=t+r;e>=1;e>>=1)i[e]++}}return t}function c(e,t,n,r){let i=[],a=0;return t.forEach((t,o)=>{let s=e.map(e=>e.filter(e=>e.lane===o));for(let e of s){let t=0;for(let n of e)n.y=t,t+=n.height+n.gap}let c=Math.max(0,...s.map(e=>l(e)));for(let e of s){let t=(c-l(e))/2;for(let n of e)n.y+=t}for(let e=0;e<12&&performance.now()<r+100;e++){let t=e%2==0;for(let n of t?s:s.toReversed())u(n,n=>{let r=(e<8?t?n.left:n.right:[...n.left,...n.right]).filter(e=>e.slot.lane===o);return r.length===0?{y:n.y,weight:.1}:{y:r.reduce((e,t)=>e+t.slot.y+t.other-t.own,0)/r.length,weight:n.node<0?4:1}})}let d=s.flat();if(d.length===0)return;let f=Math.min(...d.map(e=>e.y));for(let e of d)e.y+=a-f;let p=Math.max(...d.map(e=>e.y+e.height));i.push({name:t,top:a,bottom:p}),a=p+36*n}),i}let l=e=>e.length>0?e.at(-1).y+e.at(-1).height:0;function u(e,t){let n=[],r=[],i=0;for(let a of e){r.push(i);let{y:e,weight:o}=t(a);for(n.push({sum:(e-i)*o,weight:o,count:1}),i+=a.height+a.gap;;){let e=n.at(-1),t=n.at(-2);if(!t||t.sum/t.weight<=e.sum/e.weight)break;n.pop(),t.sum+=e.sum,t.weight+=e.weight,t.count+=e.count}}let a=0;for(let t of n)for(let n=0;n<t.count;n++,a++)e[a].y=t.sum/t.weight+r[a]}onmessage=e=>{let{number:n,nodes:r,edges:i,options:a}=e.data;postMessage({number:n,layout:t(r,i,a)})}})();`,lw=typeof self<`u`&&self.Blob&&new Blob([`(self.URL || self.webkitURL).revokeObjectURL(self.location.href);`,cw],{type:`text/javascript;charset=utf-8`});function uw(e){let t;try{if(!(t=lw&&(self.URL||self.webkitURL).createObjectURL(lw)))throw``;let n=new Worker(t,{name:e?.name});return n.addEventListener(`error`,()=>{(self.URL||self.webkitURL).revokeObjectURL(t)}),n}catch{return new Worker(`data:text/javascript;charset=utf-8,`+encodeURIComponent(cw),{name:e?.name})}}function dw(){let e,t,n={onmessage:null,terminate:()=>e?.terminate(),postMessage:r=>{if(t=r,e)return e.postMessage(r);let i={number:r.number,layout:TC(r.nodes,r.edges,r.options)};n.onmessage?.(new MessageEvent(`message`,{data:i}))}};try{e=new uw,e.onmessage=e=>n.onmessage?.(e),e.onerror=()=>{n.terminate(),e=void 0,t&&n.postMessage(t)}}catch{}return n}var fw=()=>dw(),pw=[{side:`left`,Icon:ta,dx:1,dy:0},{side:`right`,Icon:ra,dx:-1,dy:0},{side:`top`,Icon:aa,dx:0,dy:1},{side:`bottom`,Icon:Ei,dx:0,dy:-1}],mw=.7;function hw({boxes:e}){let t=f6(),[n,r,i]=Z(e=>e.transform),[a,o]=[Z(e=>e.width),Z(e=>e.height)],s=[...e.values()].map(e=>({left:-(n+e.x*i),right:n+(e.x+e.width)*i-a,top:-(r+e.y*i),bottom:r+(e.y+e.height)*i-o}));return pw.map(({side:e,Icon:c,dx:l,dy:u})=>{let d=s.map(t=>t[e]).filter(e=>e>1);if(d.length===0)return null;let f=Math.min(Math.max(...d)+p9[e],mw*(l?a:o));return g.jsxs(`button`,{className:`outside ${e}`,onClick:()=>void t.setViewport({x:n+l*f,y:r+u*f,zoom:i}),title:R(`outside`),children:[g.jsx(c,{size:13,"aria-hidden":`true`}),` `,R(`more`,d.length)]},e)})}var gw={ArrowLeft:[-1,0],ArrowRight:[1,0],ArrowUp:[0,-1],ArrowDown:[0,1]};function _w(e,t,n){let[r,i]=gw[n]??[0,0],a=e.get(t);if(a)return[...e].map(([e,t])=>({id:e,x:t.x-a.x,y:t.y-a.y})).filter(({x:e,y:t})=>e*r>0||e===0&&t*i>0).sort((e,t)=>Math.abs(e.x)-Math.abs(t.x)||Math.abs(e.y)-Math.abs(t.y))[0]?.id}var[vw,yw,bw]=[36,120,16],xw=48;function Sw(e,t,n,r){let i=Math.max(...e.map(e=>e.width)),a=Math.max(1,Math.floor((r.width+vw)/(i+vw))),o=e=>n.nodes[e.id],s=e.toSorted((e,t)=>o(e).x-o(t).x||o(e).y-o(t).y),c=n.lanes.map(({name:e})=>{let t=s.filter(t=>t.lane===e);return{name:e,members:t,rows:Math.ceil(t.length/a)}}).filter(e=>e.rows>0),l=Math.max(...c.map(e=>Math.ceil(e.members.length/e.rows))),u=c.reduce((e,t)=>e+t.rows,0),d=Math.min(yw,Math.floor((r.width-l*i)/Math.max(1,l-1))),f=Math.max(...e.map(e=>e.height)),p=Math.floor((r.height-(c.length-1)*xw)/u),m=Math.max(bw,Math.min(3*bw,p-f)),h={nodes:{},waypoints:t.map(()=>[]),lanes:[],width:l*(i+d)-d,height:0};for(let{name:e,members:t,rows:n}of c){let r=h.lanes.length>0?h.height+xw:0,a=r;for(let[e,o]of t.entries())e%n===0&&(a=r),h.nodes[o.id]={x:Math.floor(e/n)*(i+d),y:a,width:i},h.height=Math.max(h.height,a+o.height),a+=o.height+m;h.lanes.push({name:e,top:r,bottom:h.height})}return h}function Cw(e,t,{width:n,height:r}){let[i,a]=d.useState(),o=d.useRef(null),s=d.useRef(0),c=d.useRef(void 0);return d.useEffect(()=>{let e=fw();return o.current=e,()=>e.terminate()},[]),d.useEffect(()=>{if(n===0)return;let i=o.current,l=`${t} ${n}`,u=c.current?.key===l?c.current.layout.nodes:void 0,d={number:++s.current,...s9(e,m9({width:n,height:r}),u)};i.onmessage=t=>{if(t.data.number!==s.current)return;let i=t.data.layout,o=m9({width:n,height:r}),u={width:o.width/e9,height:o.height/e9},f=e.isMap&&(i.width>u.width||i.height>u.height)?Sw(d.nodes,d.edges,i,u):i,{boxes:p,routes:m}=u9(e,f);c.current={key:l,picture:e,layout:f,boxes:p,cards:new Map(e.cards.map(e=>[e.id,e])),routes:m.map(e=>({...e,shape:new Path2D(e.path)}))},a(c.current)},i.postMessage(d)},[e,t,n,r]),i}var ww=30;function Tw(e,t){let[n,r]=d.useState(new Set),i=d.useMemo(()=>{let r=e.find(e=>e.id===t)?.position.y??0,i=e.filter(e=>!n.has(e.id)).sort((e,t)=>Math.abs(e.position.y-r)-Math.abs(t.position.y-r)),a=new Set(i.slice(ww));return e.filter(e=>!a.has(e))},[e,n,t]);return d.useEffect(()=>{if(i.every(e=>n.has(e.id)))return;let e=requestAnimationFrame(()=>r(new Set(i.map(e=>e.id))));return()=>cancelAnimationFrame(e)},[i,n]),i}var Ew=1.15,eT=e=>e.closest(`.card`)?.dataset.card??``,tT=document.createElement(`canvas`).getContext(`2d`),nT={card:d.memo(({data:e,width:t})=>g.jsx(vC,{...e,width:t}))},rT={panOnScroll:!1,zoomOnScroll:!1,preventScrolling:!1,panActivationKeyCode:null,zoomActivationKeyCode:null,deleteKeyCode:null,selectionKeyCode:null,multiSelectionKeyCode:null};function iT(e){return g.jsx(Ex,{children:g.jsx(aT,{...e})})}function aT({picture:e,actions:t,anchor:n,lean:r=0,fitKey:i,label:a}){let o=f6(),s=d.useRef(``),c=d.useRef(void 0),l=Z(e=>e.width),u=Z(e=>e.height),f=Z(e=>e.transform[2]<.6),p=Cw(e,i,{width:l,height:u}),[m,h]=d.useState(``),[_,v]=d.useState(``),y=[m,n].find(e=>p?.cards.has(e))??p?.picture.cards[0]?.id,b=e.isMap&&p?.cards.has(_)?_:``,x=d.useMemo(()=>{let e=new Map(p?.picture.lines.flatMap(e=>e.to===b?[[e.from,`up`]]:e.from===b?[[e.to,`down`]]:[])).set(b,`selected`);return(p?.picture.cards??[]).map(n=>{let{x:r,y:i,width:a,height:o}=p.boxes.get(n.id),s={card:b?{...n,tone:e.get(n.id)??`dim`}:n,tabIndex:n.id===y?0:-1,actions:t};return{id:n.id,type:`card`,position:{x:r,y:i},data:s,width:a,height:o,draggable:!1,selectable:!1,focusable:!1}})},[p,t,y,b]),S=Tw(x,n);d.useEffect(()=>{if(!p||p.picture.cards.length===0||l===0)return;let e=p.boxes.get(n);if(s.current!==p.key)s.current=p.key,C(!1);else if(e&&c.current?.anchor===n){let t=o.getViewport(),n=c.current.at;o.setViewport({...t,x:t.x+(n.x-e.x)*t.zoom,y:t.y+(n.y-e.y)*t.zoom})}c.current=e&&{anchor:n,at:e}},[p,l>0]);function C(t){if(!p)return;let{layout:i}=p,a=m9({width:l,height:u}),s=p.boxes.get(n)??{x:0,y:0,width:0},c=Math.min(Ew,a.width/i.width,a.height/i.height),d=Math.max(t?.05:e9,c),f=(e,t,n)=>Math.round(t*d<=e?(e-t*d)/2:Math.min(0,Math.max(e-t*d,e/2-n*d))),m=r*Math.max(0,a.width/d-s.width)/2,h=p9.left+f(a.width,i.width,s.x+s.width/2+m),g=p9.top+f(a.height,i.height,e.isMap&&p.cards.get(n)?.kind===`GROUP`?0:s.y+40);o.setViewport({zoom:d,x:h,y:g},{duration:t?150:0})}function w(e){let{x:t,y:n}=o.screenToFlowPosition({x:e.clientX,y:e.clientY});return tT.lineWidth=8/o.getZoom(),p?.routes.find(e=>tT.isPointInStroke(e.shape,t,n))?.line}return g.jsxs(`div`,{onKeyDown:function(e){let t=p&&!e.altKey&&!e.metaKey&&e.target instanceof HTMLButtonElement&&_w(p.boxes,eT(e.target),e.key);if(!t)return;e.preventDefault();let n=p.boxes.get(t),{x:r,y:i,zoom:a}=o.getViewport(),s=(e,t,n,r)=>Math.max(p9.left-t*a,Math.min(e,r-p9.bottom-(t+n)*a));o.setViewport({x:s(r,n.x,n.width,l),y:s(i,n.y,n.height,u),zoom:a}),e.currentTarget.querySelector(`[data-card="${CSS.escape(t)}"] .head`)?.focus({preventScroll:!0})},onFocus:e=>{h(eT(e.target)),v(eT(e.target))},...e.isMap&&{onMouseOver:e=>v(eT(e.target)),onMouseLeave:()=>v(``)},className:f?`canvas far`:`canvas`,role:`region`,"aria-label":a,"data-ready":p?.picture===e&&S.length===x.length,children:[g.jsxs(n5,{nodes:S,edges:[],nodeTypes:nT,minZoom:.05,maxZoom:1.6,onlyRenderVisibleElements:x.length>500,nodesConnectable:!1,nodesDraggable:!1,elementsSelectable:!1,nodesFocusable:!1,edgesFocusable:!1,onPaneClick:function(e){let n=w(e);n&&t.selectLine(n,[p.cards.get(n.from),p.cards.get(n.to)])},onPaneMouseMove:e=>{e.buttons===0&&(e.currentTarget.style.cursor=w(e)?`pointer`:``)},panOnScroll:!0,zoomOnDoubleClick:!1,proOptions:{hideAttribution:!0},...rT,children:[p&&g.jsx(oT,{drawn:p,lit:b}),g.jsx(l5,{gap:1e6})]}),!p&&g.jsx(`div`,{className:`waiting`,children:g.jsx(fs,{})}),p&&g.jsx(hw,{boxes:p.boxes}),g.jsxs(`div`,{className:`zoom`,children:[g.jsx(`button`,{onClick:()=>void o.zoomIn({duration:150}),"aria-label":R(`zoomIn`),title:R(`zoomIn`),children:g.jsx(ho,{size:16})}),g.jsx(`button`,{onClick:()=>void o.zoomOut({duration:150}),"aria-label":R(`zoomOut`),title:R(`zoomOut`),children:g.jsx(co,{size:16})}),g.jsx(`button`,{onClick:()=>C(!0),"aria-label":R(`fit`),title:R(`fit`),children:g.jsx(io,{size:15})})]})]})}function oT({drawn:e,lit:t}){let[n,r,i]=Z(e=>e.transform),a=Z(e=>e.width),o=Z(e=>e.height),s=d.useRef(null),[c,l]=d.useState(0),u=uC();return d.useEffect(()=>{let e=new MutationObserver(()=>l(e=>e+1));return e.observe(s.current.closest(`[data-theme]`),{attributes:!0,attributeFilter:[`data-theme`]}),()=>e.disconnect()},[]),d.useEffect(()=>{let c=s.current,l=devicePixelRatio;c.width=a*l,c.height=o*l;let d=c.getContext(`2d`),f=getComputedStyle(c),p=e=>f.getPropertyValue(`--${e}`);d.setTransform(l,0,0,l,0,0);let{lanes:m}=e.layout,h=m.length>1?(m[1].top-m[0].bottom)/2:0;m.forEach((e,t)=>{if(m.length<2)return;let n=t===0?0:r+(e.top-h)*i,s=t===m.length-1?o:r+(e.bottom+h)*i;d.fillStyle=p(t%2==0?`lane-a`:`lane-b`),d.fillRect(0,n,a,s-n);let c=u.includes(e.name);d.fillStyle=p(c?`amber`:`quiet`),d.font=`600 12px ${f.fontFamily}`,d.fillText(c?R(`silentLane`,e.name):e.name||R(`global`),8,Math.min(s-8,Math.max(18,n+18)))}),d.setTransform(l*i,0,0,l*i,l*n,l*r),d.lineCap=`round`;let g=Math.log(Math.max(...e.picture.lines.map(e=>e.weight))),_=Math.log(Math.min(...e.picture.lines.map(e=>e.weight))),v=e=>1.4+1.6*(Math.log(e.weight)-_)/Math.max(1,g-_),y=e.picture.lines.length>(e.picture.isMap?40:300),b={dim:0,plain:1,up:2,down:2,selected:3},x=e=>e.to===t?`up`:e.from===t?`down`:`dim`,S=t?e.routes.map(e=>({...e,line:{...e.line,tone:x(e.line)}})):e.routes;for(let{line:e,shape:t,arrow:n}of S.toSorted((e,t)=>b[e.line.tone]-b[t.line.tone]))d.fillStyle=d.strokeStyle=e.status===`added`?p(`added`):e.status===`gone`?p(`gone`):e.status===`changed`?p(`changed`):p(`line-${e.tone}`),d.lineWidth=(e.via.length>0?4.2:v(e))/Math.max(.7,Math.min(1,i*1.4)),d.globalAlpha=y&&e.tone===`plain`?.3:f9(e),d.setLineDash(d9(e)),d.stroke(t),e.via.length>0&&(d.strokeStyle=p(`ground`),d.lineWidth/=2.5,d.stroke(t)),d.fill(new Path2D(n))},[e,t,n,r,i,a,o,c,u]),g.jsx(`canvas`,{ref:s,className:`lines`,"aria-hidden":`true`})}var sT=[`GAP`,`CUT`,`DEPTH`];function cT(e){let t=ss(e.filter(e=>!e.acceptance)),[n]=t;if(!n)return[];let r=n.doubts.length>1?R(`causeCount`,cs(n.doubts),n.summary):n.doubts[0].message;return[{kind:`cut`,text:t.length>1?R(`doubtCauses`,t.length):R(`doubt`,r),causes:t}]}function lT(e){let t=ss(e.filter(e=>e.acceptance)),n=t.flatMap(e=>e.doubts);if(n.length===0)return[];let r=[...new Set(n.flatMap(e=>e.acceptance?.reason??[]))].join(` · `);return[{kind:`info`,text:R(`acceptedDoubts`,cs(n))+(r&&`: ${r}`),causes:t}]}function uT(...e){let t=new Map,n=[],r=()=>e.forEach(e=>{e.error&&e.refetch()});for(let{data:i,error:a}of e){a&&ti(a)?t.set(`forbidden`,{kind:`gap`,text:`${R(`forbidden`)} (${a.message})`}):a&&t.set(`error`,{kind:`gap`,text:R(i?`stale`:`failed`,a.message),action:r});let e=!1;for(let r of Object.values(i??{})){let{complete:i,truncated:a,gaps:o=[],doubts:s=[]}=r??{};for(let e of o)t.set(`region ${e.region}`,{kind:`gap`,text:R(`partial`,e.region),title:e.reason});e||=o.length>0,n.push(...s.filter(e=>!sT.includes(e.kind))),(a||i===!1&&o.length===0)&&t.set(`cut`,{kind:`cut`,text:R(`truncated`,dn(a?.reason??`LIMIT`))})}i?.warning&&!e&&t.set(`warning`,{kind:`gap`,text:i.warning})}return[...t.values(),...cT(n),...lT(n)]}var dT=(e,t)=>[e.startsWith(t)&&e[t.length],t.startsWith(e)&&t[e.length]].some(e=>e===`.`||e===`[`);function fT({nodes:e,edges:t},n,r){let[i,a]=r===`upstream`?[`to`,`from`]:[`from`,`to`],o=new Map(e.map(({node:e})=>[e.id,e])),s=e=>o.get(e)?.dataStore?.id??e,c=e=>o.get(e)?.path?.toLowerCase()??``,l=e=>e.to===s(e.to)&&e.kinds.some(e=>!ir.includes(e)),u=B(t.filter(e=>!e.coarse),e=>s(e[i])),d={hops:new Map([[n,0]]),edges:new Set},f=[{id:n,hops:0,allRows:!1}];for(let{id:e,hops:t,allRows:n}of f)for(let o of u.get(s(e))??[]){let s=o[i]===e||dT(c(o[i]),c(e)),u=r===`upstream`?l(o):n;!d.edges.has(o)&&(s||u)&&(d.edges.add(o),d.hops.has(o[i])||d.hops.set(o[i],t),d.hops.has(o[a])||d.hops.set(o[a],t+1),f.push({id:o[a],hops:t+1,allRows:l(o)}))}return d}function pT(e,t){let[n,r]=[fT(e,t,`upstream`),fT(e,t,`downstream`)],i=e.nodes.map(e=>({...e,upstream:n.hops.get(e.node.id)??null,downstream:r.hops.get(e.node.id)??null})).filter(e=>e.upstream!==null||e.downstream!==null);return{...e,nodes:i,edges:e.edges.filter(e=>n.edges.has(e)||r.edges.has(e))}}function mT(e,t){let n=new Set(e.filter(t).flatMap(e=>[e.from,e.to]));for(let r of e.filter(e=>!t(e)))n.delete(r.from),n.delete(r.to);return n}function hT({unseen:e},t,n,r){return(e?!n:t===0)?[]:[{kind:`info`,text:e?R(`unseenShown`):R(`unseenFolded`,t),title:R(`unseenHint`),action:()=>r({unseen:!e})}]}function gT(e){let t=new Map(e.flatMap(e=>e.nodes.map(({node:e})=>[e.id,e]))),n=e=>{let n=t.get(e);return n&&`dataStore`in n?n.dataStore.id:e},r=new Map;for(let i of e){let e=new Set(i.edges.filter(e=>e.probe===`SEEN`).map(e=>or(e.from,n(e.to))));for(let{from:n,to:a,probe:o,sources:s}of i.edges){let[i,c]=[t.get(n),t.get(a)];if(!o||!i||!c)continue;let l=or(n,a);if(o!==`SEEN`&&e.has(l))continue;let u=`${yr(i)} → ${yr(c)}`;r.set(l,{key:l,label:u,probe:o,nodes:[n,a,...s.flatMap(e=>e.process?.id??[])]})}}return[...r.values()].sort((e,t)=>Number(ES(e))-Number(ES(t))||e.label.localeCompare(t.label))}var _T=e=>e.trail.length>0||e.path!==``||e.compare,vT=e=>!e.unseen&&!_T(e),yT=(e,t,n,r)=>_T(e)?[]:hT(e,t,n.some(ES),r);function bT(e,t,n,r){let i=(e,i)=>dr(e,t.starts,i,e=>!n.has(e)&&!r.has(e)).keys(),a=new Set(e.trail.length>0?e.trail:[...i(t.before,e.up),...i(t.after,e.down)]);for(let i of e.grown){let e=i.slice(0,-1);if(!(r.has(e)||n.has(e)&&!a.has(e)))for(let n of(i.endsWith(`<`)?t.before:t.after).get(e)??[])r.has(n)||a.add(n)}for(let t of e.pinned)a.add(t);for(let t of e.hidden)a.delete(t);return a}function xT(e,t){let n={edges:[...t.edges.values()],starts:t.starts,storeOf:e=>e},[r,i]=[tC(n),new Set],a=e.path?new Set(t.nodes.keys()):bT(e,t,i,i);if(_T(e))return{shown:a,out:i,faded:r,folded:0,foreign:0};let o=new Set([``,...[...t.starts].map(e=>hr(t.nodes.get(e)))]),s=e=>!o.has(hr(t.nodes.get(e))),c=e.production?nC(n,s):i,l=eC(n,t=>TS(t)||t.sources.some(t=>t.process?.id===e.of)),u=new Set(l.size>t.starts.size?[...r.keys()].filter(e=>!l.has(e)):[]),[d,f]=[bT(e,t,i,c),bT(e,t,u,c)],p=[...a].filter(s).length;return{shown:e.inactive?d:f,out:c,faded:r,folded:d.size-f.size,foreign:p}}function ST(e,t){let n=pT(t,e.selected);if(_T(e)||n.edges.length===0)return{lineage:t,possible:0};let r=({node:e})=>`dataStore`in e?e.dataStore.id:e.id,i=new Set(n.nodes.flatMap(e=>[e.node.id,r(e)])),a=new Set(t.nodes.filter(e=>!i.has(e.node.id)).map(r)).size;return{lineage:e.possible||a===0?t:n,possible:a}}function CT(e,t){let{lineage:n,possible:r}=ST(e,t),i=new Map(n.nodes.map(({node:e})=>[e.id,e.__typename===`Column`?e.dataStore:e])),a=e=>i.get(e)?.id??e,o={edges:n.edges,starts:[e.selected],storeOf:a},s=tC(o);if(_T(e))return{lineage:n,faded:s,folded:0,foreign:0};let c=[``,hr(i.get(e.selected))],l=e=>!c.includes(hr(i.get(e))),u=nC(o,t=>e.production&&l(t)),d=s.size>0&&eC(o,TS).size>1,f=e=>d&&!u.has(e)&&s.has(a(e)),p=t=>!u.has(t)&&(e.inactive||!f(t)),m=e=>new Set([...i.keys()].filter(e).map(a)).size,h=n.nodes.filter(e=>p(e.node.id)),g=n.edges.filter(e=>p(e.from)&&p(e.to));return{lineage:{...n,nodes:h,edges:g},faded:s,folded:m(f),foreign:m(l),possible:r}}function wT(e,{folded:t,foreign:n,possible:r},i){let{inactive:a,production:o}=e,s=[];if(r&&s.push({kind:`info`,text:R(e.possible?`possibleShown`:`possibleFolded`,r),action:()=>i({possible:!e.possible,columnUp:-1,columnDown:-1})}),t>0){let e=R(a?`inactiveShown`:`inactiveFolded`,t);s.push({kind:`info`,text:e,action:()=>i({inactive:!a})})}if(n>0){let e=R(o?`foreignHidden`:`foreignShown`,n);s.push({kind:`info`,text:e,action:()=>i({production:!o})})}return s}function TT(e,t,n){let r={unimportant:n.unimportant,skipUnseen:vT(n)};return li(nr,{of:{id:e},asOf:t||null,dependencies:n.direct?ir:null,...r},{enabled:e!==``})}var ET=e=>e.startsWith(`group:`),eE=e=>Number(e.split(`:`)[1]),[tE,nE]=[14,34],rE=4,iE=60;function aE(e,t,n,r){let i=new Map,[a,o]=[dr(e.before,e.starts),dr(e.after,e.starts)],s=[...t].flatMap(t=>e.starts.has(t)?[]:e.nodes.get(t)??[]),c=e=>pr(e)[0].split(`/`).slice(0,3).join(`/`);for(let[e,l]of B(s,e=>a.has(e.id)?-a.get(e.id):o.get(e.id)??0)){let a=l.length>tE?2:t.size>iE?4:1/0,o=B(l.filter(e=>!r(e.id)),t=>[`group`,e,t.region??``,t.namespace,c(t.name)].map(encodeURIComponent).join(`:`)),s=Math.max(3,Math.floor(nE/o.size)-rE);for(let[e,t]of o){if(t.length<a||n.includes(e))continue;let r=c(t[0].name).replace(/[./]$/,``)||t[0].namespace;for(let n of t)i.set(n.id,{id:e,name:r,rows:s})}}return i}function oE(e,t){let n=n=>{let r=({nodes:e})=>new Set(e.filter(e=>e[n]!==null).map(({node:e})=>`dataStore`in e?e.dataStore.id:e.id)),i=r(e);return[...r(t)].filter(e=>!i.has(e)).length};return{up:n(`upstream`),down:n(`downstream`)}}var sE={direct:!1,columnUp:-1,columnDown:-1};function cE({up:e,down:t},n,r){let i=(e,t,i)=>i>0?[{kind:e,text:R(t,n?i:`${i}+`),action:()=>r(sE)}]:[];return[...i(`cut`,`indirectDown`,t),...i(`info`,`indirectUp`,e)]}var lE=e=>[e.from,e.fromRow,e.to,e.toRow].join(` `),uE=e=>[...new Set(e)];function dE(e,t,n){if(e.tone===`selected`||e.pinned||e.status||e.problems||e.notices?.length||e.before+e.after>0||t.length===0||!t.every(e=>e.copy)||[...t,...n].some(e=>e.status||e.faded||e.unseen))return!1;let[r,i]=[uE(t.map(e=>e.from)),uE(n.map(e=>e.to))];if(r.length>1&&i.length>1||r.some(e=>i.includes(e)))return!1;let[a,o]=[new Set(t.map(e=>e.toRow)),new Set(n.map(e=>e.fromRow))];return[...e.rows.map(e=>e.id),...a,...o].every(e=>a.has(e)&&o.has(e))}function fE(e,t){let n=new Map(e.lines.map(e=>[lE(e),e])),r=new Map;for(let i of e.cards){let e=[...n.values()],[a,o]=[e.filter(e=>e.to===i.id),e.filter(e=>e.from===i.id)];if(!t.includes(i.id)&&dE(i,a,o)){r.set(i.id,i);for(let e of[...a,...o])n.delete(lE(e));for(let e of a)for(let t of o.filter(t=>t.fromRow===e.toRow)){let r={...t,from:e.from,fromRow:e.fromRow},a=n.get(lE(r));n.set(lE(r),{...r,copy:r.copy&&(a?.copy??!0),coarse:(e.coarse||t.coarse)&&(a?.coarse??!0),provisional:e.provisional||t.provisional,declared:e.declared||t.declared,via:uE([...a?.via??[],...e.via,i.id,...t.via])})}}}let i=[...n.values()],a=e=>uE(i.flatMap(t=>t.from===e.id?t.via:[])).map(e=>({id:e,name:r.get(e).fullName})),o=e.cards.filter(e=>!r.has(e.id)).map(e=>({...e,copies:a(e)}));return{...e,cards:o,lines:i}}function pE(e,t,n){let r=new Map(e.cards.map(e=>[e.id,e])),i=new Map;for(let t of e.lines){let n=e.lines.filter(e=>e.from===t.from||e.to===t.to),a=[t.fromRow&&r.get(t.from).rows.length,t.toRow&&r.get(t.to).rows.length];n.length===1&&a.every(e=>Number(e)<=1)&&i.set(t.from,t.to)}let a=new Set(i.values()),o=[];for(let e of[...i.keys()].filter(e=>!a.has(e))){let a=1/0;for(let s=e;s;s=i.get(s)){let e=n(r.get(s));a+e>t&&(o.push([]),a=0),o.at(-1).push(s),a+=e}}return{...e,lanes:!1,stacks:o.filter(e=>e.length>1)}}var mE=({nodes:e})=>({up:Math.max(0,...e.map(e=>e.upstream??0)),down:Math.max(0,...e.map(e=>e.downstream??0))}),hE=45,gE=3e3;function _E(e,t){let{nodes:n,edges:r,options:i}=s9(e,t),{width:a,height:o}=TC(n,r,i);return{width:a*e9,height:o*e9}}function vE(e,t){if(e.cards.length>hE)return!1;let{width:n,height:r}=_E(e,t);return n<=t.width&&r<=t.height}var yE=184,bE=(e,t)=>e.cards.length<=hE&&_E(e,t).width<=t.width;function xE(e,t){if(e.cards.length>hE||bE(e,t))return e;let n={...e,cards:gS(e.cards,bS,yE)};return bE(n,t)?n:e}function SE(e,t,n){if(e.lines.length>gE||vE(e,t))return e;let r=fE(e,n);return vE(r,t)?r:xE(pE(r,t.height,e=>i9(e)+26),t)}function CE(e,t,n){let r=xE(e,t);if(bE(r,t))return r;let i={...e,lines:e.lines.filter(e=>n.has(e.from)||n.has(e.to))};return{...i,omittedLines:e.lines.length-i.lines.length}}function wE(e,t,n){let r=(t,n)=>({up:Math.min(t,e.up),down:Math.min(n,e.down)}),i=(e,r,i)=>{let a=i(e);for(let o=e+1,s=0;o<=r&&s<3;o++)vE(n(i(o)),t)?[a,s]=[i(o),0]:s++;return a},a=i(1,Math.max(e.up,e.down),e=>r(e,e)),{up:o}=i(a.up,e.up,e=>r(e,a.down));return i(a.down,e.down,e=>r(o,e))}function TE(e,t){for(let n=e.lastIndexOf(`.`);n>0;n=e.lastIndexOf(`.`,n-1))if(t.has(e.slice(0,n).toLowerCase()))return e.slice(0,n);return``}function EE(e,t){let n=new Set(e.map(e=>e.path.toLowerCase())),r=new Map;for(let t of e){let e=TE(t.path,n),i=r.get(e.toLowerCase())??[];i.push({column:t,name:t.path.slice(e?e.length+1:0)}),r.set(e.toLowerCase(),i)}let i=(e,n)=>(r.get(e)??[]).flatMap(({column:e,name:a})=>{let o=e.path.toLowerCase(),s=o?r.get(o)?.length??0:0,c={column:e,name:a,depth:n,fields:s,isOpen:s>0&&t(e)};return c.isOpen?[c,...i(o,n+1)]:[c]});return i(``,0)}var eD={id:``,kind:``,icon:``,label:{prefix:``,lines:[],qualifier:[],distant:``},width:0,path:``,name:``,fullName:``,system:``,server:``,detail:``,summary:``,facts:[],region:``,tone:`plain`,status:``,tags:[],restricted:!1,global:!1,pinned:!1,count:0,rows:[],moreRows:0,copies:[],before:0,after:0,producers:[]},tD={from:``,to:``,fromRow:``,toRow:``,tone:`plain`,status:``,coarse:!1,provisional:!1,declared:!1,copy:!1,via:[],weight:1,process:``},nD=new Map([...Object.entries({DATABASE:`PostgreSQL:postgres,PostgreSQL,MySQL,MariaDB,Oracle,SQL Server:sqlserver,SQL Server:mssql,SQLite,Db2,MongoDB,Cassandra,HBase,Elasticsearch,SQL`,WAREHOUSE:`Hive,Doris,StarRocks,Trino,Presto,Impala,Spark,Snowflake,BigQuery,Redshift,ClickHouse,DuckDB,Databricks,Teradata,Vertica,Iceberg,Athena:awsathena`,TOPIC:`Kafka,Pulsar,Kinesis,RabbitMQ`,KEY_VALUE:`Redis,Memcached`,FILE:`S3,S3:s3a,HDFS,Cloud Storage:gs,SFTP,FTP,OSS`,DASHBOARD:`Superset,Metabase,Grafana,Tableau,Looker`}).flatMap(([e,t])=>t.split(`,`).map(t=>{let[n=``,r=n.toLowerCase()]=t.split(`:`);return[r,{name:n,icon:e}]})),[`http`,{name:R(`web`),icon:`PAGE`}],[`https`,{name:R(`web`),icon:`PAGE`}],[`service`,{name:R(`services`),icon:`ENDPOINT`}],[`file`,{name:R(`files`),icon:`FILE`}]]),rD=e=>nD.get(e??``)??{name:e??``,icon:`GROUP`},iD=e=>/^(https?|service|file)$/.test(e??``)?``:rD(e).name,aD=({platform:e,namespace:t})=>e??/^([a-z0-9+-]+):\/\//.exec(t)?.[1]??null;function oD(e,t){let{own:n}=br(e.filter(e=>e.facts.length>0),e=>e.facts);return{cards:gS(e.map(e=>({...e,summary:[e.possible&&R(`possible`),n(e),e.summary].filter(Boolean).join(` · `)||dn(e.kind)})),bS),lines:t,lanes:new Set(e.map(e=>e.region)).size>1,stacks:[]}}function sD(e){let[t,n]=pr(e.name),r=e.__typename===`DataStore`?e:void 0,i=!e.restricted&&r&&iD(aD(r))||dn(mr(e));return{...eD,id:e.id,kind:mr(e),icon:gr(e),path:t,name:n,fullName:e.restricted?R(`restrictedHint`):`${e.namespace} ${e.name}`,region:e.region??``,system:i,server:e.restricted?``:ur(e.namespace),detail:e.name.slice(t.length+n.length).trim(),summary:e.deletedAt?R(`deleted`):hr(e),facts:e.deletedAt||hr(e)?[]:[i,e.owners[0]??``],notices:e.notices,tags:[...e.tags,...r?.columnTags??[]],restricted:e.restricted,producers:[]}}var cD=e=>({id:e.id,name:e.path,type:e.type??``,shortType:(e.type??``).toLowerCase().replace(/[(< ].*/,``),tags:e.tags,restricted:e.restricted,lit:!1,status:``}),lD=({sources:e})=>({provisional:e.length>0&&e.every(e=>e.provisional),declared:e.length>0&&e.every(e=>e.origin===`declared`),process:e.find(e=>e.process)?.process?.id??``}),uD=7,dD=16;function fD({graph:e,earlier:t,shown:n,out:r,faded:i,view:a,columns:o,traced:s}){let c=o&&bD(o.now,a.selected,o.then),l=new Map,u=new Map,d=new Set([a.selected,...a.pinned,...a.grown.map(e=>e.slice(0,-1))]),f=aE(e,c?new Set:n,a.open,e=>d.has(e)||t?.nodes.has(e)===!1),p=[...c?new Set([...c.stores.keys(),...a.pinned]):n].flatMap(n=>e.nodes.get(n)??t?.nodes.get(n)??c?.stores.get(n)??[]);for(let r of p.sort((e,t)=>e.name.localeCompare(t.name))){let{id:o}=r,s=e.nodes.get(o)??t?.nodes.get(o),d=f.get(o);if(d){u.set(o,d.id),l.set(d.id,mD(l.get(d.id),d,r,i.has(o)));continue}let p=sD(r),m=i.get(o);if(m&&(p.faded=!0,p.fullName+=`
${pn(m)}`),p.pinned=a.pinned.includes(o),t&&(p.status=t.nodes.has(o)?e.nodes.has(o)?``:`gone`:`added`),u.set(o,o),l.set(o,p),c)p.rows=c.rows.get(o)??[];else if(s?.__typename===`DataStore`){let r=pD(s,t?.nodes.get(o)),i=new Set(EE(s.columns.nodes,()=>!1).map(e=>e.column.id)),c=a.open.includes(o)?r:r.filter(e=>e.status||i.has(e.id)),l=a.open.includes(o)?1/0:o===a.selected||e.starts.has(o)?8:4;p.rows=n.size<=uD||l>4?c.slice(0,l):[],p.mostRows=dD,p.moreRows=p.rows.length>0?Math.max(r.length,s.columns.totalCount)-p.rows.length:0,p.tags=[...p.tags,...r.flatMap(e=>e.tags)]}}for(let t of c?[]:l.values()){let i=t.kind===`GROUP`,o=i?t.rows.map(e=>e.id):[t.id],s=i?eE(t.id):0,c=e=>new Set(o.flatMap(t=>[...e.get(t)??[]]).filter(e=>!n.has(e)&&!r.has(e)&&!a.hidden.includes(e))).size;s<=0&&(t.before=c(e.before)),s>=0&&(t.after=c(e.after))}let m=new Map;for(let n of t?[e,t]:[e])for(let[r,i]of n.edges){let a=u.get(i.from),o=u.get(i.to);if(!a||!o||a===o||c)continue;let s=l.get(o);for(let e of s.kind===`GROUP`?[]:i.sources)e.process&&!s.producers.some(t=>t.id===e.process.id)&&s.producers.push(e.process);i.viaGlobal&&(l.get(a).global=!0);let d=m.get(or(a,o));if(d){n!==e&&e.edges.has(r)||d.weight++,n===e&&TS(i)&&(d.faded=!1),n===e&&!ES(i)&&(d.unseen=!1);continue}let f=t?.edges.get(r),p=e.edges.get(r);m.set(or(a,o),{...tD,from:a,to:o,faded:!TS(i),unseen:ES(i),...lD(i),status:t?f?p?String(f.kinds)===String(p.kinds)?``:`changed`:`gone`:`added`:``})}c?xD(c,o.beyond,l,u,m):CD(l,m,l.has(a.selected)?[a.selected]:[...e.starts]),c&&s&&SD(c.columns,s,l,m);for(let e of mT([...m.values()],e=>e.unseen===!0))l.get(e).faded=!0;return oD([...l.values()],[...m.values()])}function pD(e,t){let n=e=>e.columns.nodes.map(cD),r=n(e),i=e=>e.columns.totalCount===e.columns.nodes.length;if(t?.__typename!==`DataStore`||!i(e)||!i(t))return r;let a=new Map(n(t).map(e=>[e.id,e]));for(let e of r){let t=a.get(e.id);e.status=t?t.type===e.type?``:`changed`:`added`,a.delete(e.id)}let o=[...a.values()].map(e=>({...e,status:`gone`}));return[...r.filter(e=>e.status),...o,...r.filter(e=>!e.status)]}function mD(e,t,n,r){let i=sD(n),[a,o]=pr(t.name),s=eE(t.id),c=[...e?.rows??[],cD({...i,path:i.name,type:r?R(`DORMANT`):null})];return{...i,id:t.id,kind:`GROUP`,icon:`GROUP`,path:a,name:o,fullName:`${n.namespace} ${t.name}`,restricted:!1,count:c.length,rows:c,mostRows:t.rows,tags:[...e?.tags??[],...i.tags],notices:[...e?.notices??[],...n.notices],faded:r&&(e?.faded??!0),detail:`${R(s<0?`up`:`down`)} ${Math.abs(s)}`,summary:R(`tableCount`,c.length),facts:i.facts.map((t,n)=>!e||e.facts[n]===t?t:``)}}var hD=({node:e})=>e.__typename===`Column`?e.dataStore.id:e.id,gD=(e,t,n)=>e.nodes.some(e=>e.node.id===t&&n.includes(hD(e)));function _D(e,t,n){let r=e=>(e.upstream??1/0)<=t.up||(e.downstream??1/0)<=t.down,i=e.nodes.filter(e=>r(e)&&(n.length===0||n.includes(hD(e)))),a=new Set(i.map(e=>e.node.id));return{...e,nodes:i,edges:e.edges.filter(e=>a.has(e.from)&&a.has(e.to))}}var vD=e=>[...new Set(e.sources.flatMap(e=>e.expression??[]))].sort().join(`
`);function yD(e,t){let n=new Map(t?.edges.map(e=>[or(e.from,e.to),e]));return[...e.edges.map(e=>{let r=n.get(or(e.from,e.to));return n.delete(or(e.from,e.to)),{...e,status:t?r?vD(r)===vD(e)?``:`changed`:`added`:``}}),...[...n.values()].map(e=>({...e,status:`gone`}))]}function bD(e,t,n){let r=new Map,i=new Map,a=new Map,o=new Map;for(let{node:s,upstream:c,downstream:l}of[...e.nodes,...n?.nodes??[]]){if(r.has(s.id))continue;let e=s.__typename===`Column`?s.dataStore:s;a.set(e.id,e),r.set(s.id,e.id),i.set(s.id,s.id===t?`selected`:c===null?l===null?`plain`:`down`:`up`),s.__typename===`Column`&&o.set(e.id,[...o.get(e.id)??[],{...cD(s),shortType:``,lit:!0}])}return{columns:r,tones:i,stores:a,rows:o,edges:yD(e,n)}}function xD(e,t,n,r,i){let a=t=>n.get(e.columns.get(t)??``);for(let n of t){let t=a(n.from),r=a(n.to);r&&!t&&e.tones.get(n.to)!==`down`&&r.before++,t&&!r&&e.tones.get(n.from)!==`up`&&t.after++}for(let e of n.values())e.tone=`dim`;for(let[t,i]of e.columns){let a=n.get(r.get(i)??``);a&&a.tone!==`selected`&&(a.tone=e.tones.get(t))}for(let t of e.edges){let a=r.get(e.columns.get(t.from)??``),o=r.get(e.columns.get(t.to)??``);if(!a||!o||a===o)continue;let s=(e,t)=>n.get(e).rows.some(e=>e.id===t)?t:``,c=[e.tones.get(t.from),e.tones.get(t.to)].includes(`down`)?`down`:`up`,l=n.get(o);for(let e of t.sources)e.process&&!l.producers.some(t=>t.id===e.process.id)&&l.producers.push(e.process);i.set(or(t.from,t.to),{...tD,from:a,to:o,fromRow:s(a,t.from),toRow:s(o,t.to),tone:c,status:t.status,coarse:t.coarse,copy:ar(t),faded:!TS(t),unseen:ES(t),...lD(t)})}}function SD(e,t,n,r){for(let[e,n]of r)t.has(e)||(n.coarse=!0);let i=new Set([...t].map(t=>e.get(t)));for(let r of new Set([...e.values()].flatMap(e=>n.get(e)??[])))r.possible=!i.has(r.id),r.rows=r.rows.map(e=>t.has(e.id)?e:{...e,lit:!1,shortType:r.possible?``:R(`possible`)})}function CD(e,t,n){let r=new Map,i=new Map;for(let e of t.values())r.set(e.to,(r.get(e.to)??new Set).add(e.from)),i.set(e.from,(i.get(e.from)??new Set).add(e.to));let a=dr(r,n),o=dr(i,n);for(let t of e.values())t.tone=n.includes(t.id)?`selected`:a.has(t.id)?`up`:o.has(t.id)?`down`:`plain`;for(let e of t.values())e.tone=a.has(e.to)?`up`:o.has(e.from)?`down`:`plain`}var wD=41,TD={width:600,height:480};function ED(){let[e,t]=d.useState(TD);return[e,d.useCallback(e=>{let n=new ResizeObserver(()=>{let{width:n,height:r}=m9({width:e.clientWidth,height:e.clientHeight-wD});t({width:Math.max(n,TD.width),height:Math.max(r,TD.height)})});return n.observe(e),()=>n.disconnect()},[])]}var eO={up:100,down:100};function tO(e,t,n,r){let{selected:i,trail:a}=e.view,o=gD(t,i,a)?a:[],s=e=>_D(e,r,o),c=o.length>0?[]:t.edges;return fD({...e,columns:{now:s(t),then:n&&s(n),beyond:c}})}function nO(e,...t){let n=t.flatMap(t=>t?pT(t,e):[]);return new Set(n.flatMap(e=>[...e.nodes.map(e=>e.node.id),...e.edges.map(e=>or(e.from,e.to))]))}function rO({graph:e,earlier:t,shown:n,out:r,faded:i,view:a},o,s,c){let[l,u]=d.useMemo(()=>{let l={graph:e,earlier:t,shown:n,out:r,faded:i,view:a,traced:nO(a.selected,o,s)};if(!o)return[fD(l)];let[u,d]=[mE(o),mE(s??o)],f={up:Math.max(u.up,d.up),down:Math.max(u.down,d.down)},{up:p,down:m}=function(e,t){return e.whole||gD(t,e.selected,e.trail)?eO:Math.min(e.columnUp,e.columnDown)<0?void 0:{up:e.columnUp,down:e.columnDown}}(a,o)??wE(f,c,e=>SE(tO(l,o,s,e),c,[])),h={up:Math.min(p,f.up),down:Math.min(m,f.down)};return[tO(l,o,s,h),{shown:h,whole:f}]},[e,t,n,r,i,a,o,s,c]),[f,p]=S9(l,a);return{picture:d.useMemo(()=>u||a.path||a.trail.length>0?SE(f,c,a.unfolded):Math.max(a.up,a.down)===1&&a.grown.length+a.pinned.length===0&&!a.allLines&&!t&&c.width>TD.width?CE(f,c,e.starts):xE(f,c),[f,c,u,a,t,e]),depth:u,health:p}}var iO=({up:e,down:t})=>({columnUp:e,columnDown:t,whole:!1}),aO=(e,t,n,r)=>r({unfolded:[...t.unfolded,...e],...n&&{columnUp:n.shown.up,columnDown:n.shown.down}});function oO(e,t,n,r){let i=[];n&&(n.shown.up<n.whole.up||n.shown.down<n.whole.down)&&i.push({kind:`cut`,text:R(`pathGoesOn`),action:()=>r(iO(n.whole))}),e.omittedLines&&i.push({kind:`cut`,text:R(`omittedLines`,e.omittedLines),action:()=>r({allLines:!0})});let a=[...new Set(e.lines.flatMap(e=>e.via))];return a.length>0&&i.push({kind:`info`,text:R(`foldedCopies`,a.length),action:()=>aO(a,t,n,r)}),t.unfolded.length>0&&i.push({kind:`info`,text:R(`foldAgain`),action:()=>r({unfolded:[]})}),i}var sO=1e3,[cO,lO]=[200,1e4];function uO(e,t,n,r=[]){let[i,a]=d.useState([]),o=e=>i.some(t=>t.nodes.some(({node:t})=>t.id===e&&`columns`in t&&t.columns.totalCount>cO)),s=[{of:e.of,direction:`UPSTREAM`,depth:e.up+1},{of:e.of,direction:`DOWNSTREAM`,depth:e.down+1},...e.grown.map(e=>({of:e.slice(0,-1),direction:e.endsWith(`<`)?`UPSTREAM`:`DOWNSTREAM`,depth:2})),...e.pinned.map(e=>({of:e,direction:`BOTH`,depth:1})),...e.trail.map(e=>({of:e,direction:`BOTH`,depth:1,unimportant:!0})),...r.map(e=>({of:e,direction:`BOTH`,depth:1,unimportant:!0})),...e.open.filter(o).map(e=>({of:e,direction:`BOTH`,depth:0}))],c=d.useContext(ri),l=St({queries:s.map(r=>({queryKey:[`Lineage`,r,t,e.unimportant,vT(e)],enabled:n,queryFn:({signal:n})=>ii(tr,{of:{id:r.of},direction:r.direction,depth:r.depth,limit:r.depth===0?1:sO,columns:r.depth===0?lO:cO,asOf:t||null,unimportant:r.unimportant??e.unimportant,skipUnseen:vT(e)},n,c)}))}),u=i.length===0&&l.some(e=>e.isLoading&&e.failureCount===0)?[]:l.flatMap(e=>e.data?[e.data.lineage]:[]);return(u.length!==i.length||u.some((e,t)=>e!==i[t]))&&a(u),{results:n?l:[],answers:i,error:l.some(e=>e.isLoading)?null:l.find(e=>e.error)?.error??null,loading:l.some(e=>e.isLoading),retry:()=>l.forEach(e=>void e.refetch())}}function dO(e,t){let n=[{id:e.of},{id:e.path}],r=e.at||null,i=li(rr,{from:n[0],to:n[1],asOf:r},{enabled:e.path!==``}),a=li(rr,{from:n[1],to:n[0],asOf:r},{enabled:e.path!==``}),[o,s]=e.path===``?[]:[i.data?.paths,a.data?.paths],c=d.useMemo(()=>o&&s&&[o,s],[o,s]),l=c?.flatMap(e=>e.nodes.filter(e=>mr(e)===`ENDPOINT`).map(e=>e.id)),u=uO(e,e.compare?``:e.at,!0,[...new Set(l)]),f=uO(e,e.at,e.compare&&e.at!==``),p=lr(e.selected)?e.selected:``,m=TT(p,e.compare?``:e.at,e),h=TT(e.compare&&e.at?p:``,e.at,e),g=TT(m.data?p:``,e.compare?``:e.at,{...e,direct:!1}),_=d.useMemo(()=>m.data&&g.data&&oE(ST(e,m.data.lineage).lineage,ST(e,g.data.lineage).lineage),[m.data,g.data,e]),v=d.useMemo(()=>c?cr(c,e.of,u.answers.flatMap(e=>e.edges)):sr(u.answers,e.of),[u.answers,e.of,c]),y=d.useMemo(()=>e.compare&&!e.path&&f.answers.length>0?sr(f.answers,e.of):void 0,[f.answers,e.compare,e.path,e.of]),b=e.trail.length>0,x=d.useMemo(()=>{let t=xT(e,v);if(y)for(let n of xT(e,y).shown)t.shown.add(n);return t},[v,y,e]),S=d.useMemo(()=>p&&m.data?CT(e,m.data.lineage):void 0,[p,m.data,e]),C=S??x,[w,T]=ED(),{picture:E,depth:D,health:O}=rO({graph:v,earlier:y,...x,faded:C.faded,view:e},S?.lineage,h.data?.lineage,w),[k,A]=d.useState({column:``,card:``}),j=E.cards.find(e=>k.column===p&&e.id===k.card)??E.cards.find(e=>e.tone===`selected`),M=d.useMemo(()=>({select:(n,r)=>{n.kind===`GROUP`&&!r?t({open:[...e.open,n.id]}):t({selected:r??n.id,process:``})},grow:(n,r)=>{if(ET(n.id))return t({[r===`<`?`up`:`down`]:Math.abs(eE(n.id))+1});if(!D)return t({grown:[...e.grown,n.id+r],selected:n.id});A({column:e.selected,card:n.id}),t(iO({up:D.shown.up+Number(r===`<`),down:D.shown.down+Number(r===`>`)}))},unfold:n=>{A({column:e.selected,card:n.id}),aO(n.copies.map(e=>e.id),e,D,t)},selectLine:(n,r)=>{let i=r.filter(e=>e.kind===`GROUP`).map(e=>e.id);t(i.length>0?{open:[...e.open,...i]}:{process:n.process})},showProcess:e=>t({process:e}),showRows:n=>t({open:[...e.open,n.id]})}),[e,D,t]),ee=[...u.results,...f.results,m,h,i,a],N=bs(),te=E.cards.some(e=>cC(e.tags,N)),ne=uT(...ee,O,{error:g.error,refetch:g.refetch}),P=e.open.filter(ET),re=S?S.lineage.hidden.unseen:v.unseen,ie=d.useMemo(()=>gT(S?[S.lineage]:u.answers),[S,u.answers]),F=[...ne,...y&&ne.some(e=>e.kind!==`info`)?[{kind:`gap`,text:R(`uncertainDifference`)}]:[],..._&&g.data?cE(_,g.data.lineage.complete,t):[],...te?[{kind:`legend`,text:R(`dotLegend`)}]:[],...oO(E,e,D,t),...e.path||b?[]:function(e,t,n){return t===0&&!e.unimportant?[]:[{kind:`info`,text:e.unimportant?R(`unimportantShown`):R(`unimportant`,t),action:()=>n({unimportant:!e.unimportant})}]}(e,p&&m.data?m.data.lineage.hidden.unimportant:v.unimportant,t),...wT(e,C,t),...yT(e,re,ie,t),...E.lines.some(e=>e.unseen)?[{kind:`line`,text:R(`unseenLine`)}]:[],...E.lines.some(e=>e.faded)?[{kind:`line`,text:R(`fadedLine`)}]:[],...v.temporary>0?[{kind:`info`,text:R(`temporary`,v.temporary)}]:[],...E.lines.some(e=>e.coarse&&!e.unseen)?[{kind:`line`,text:R(`coarse`)}]:[],...E.lines.some(e=>e.provisional)?[{kind:`line`,text:R(`provisional`)}]:[],...E.lines.some(e=>e.declared)?[{kind:`line`,text:R(`declaredLine`)}]:[],...y?[{kind:`added`,text:R(`added`)},{kind:`changed`,text:R(`differs`)},{kind:`gone`,text:R(`gone`)}]:[],...P.length>0?[{kind:`info`,text:R(`openGroups`,P.length),action:()=>t({open:e.open.filter(e=>!ET(e))})}]:[],...e.hidden.length>0?[{kind:`info`,text:R(`hiddenCards`,e.hidden.length),action:()=>t({hidden:[]})}]:[]],ae=[e.of,e.path,e.up,e.down,b,e.allLines,e.inactive,e.unseen,e.possible,e.production],oe={picture:E,actions:M,label:[R(`picture`),v.nodes.get(e.of)?.name].filter(Boolean).join(`: `),lean:p?0:Math.sign(e.down-e.up),anchor:j?.id??v.starts.values().next().value??``,fitKey:[ae,w.width,!!c,u.loading,p&&m.data&&[p,E.cards.length]].join()},se=d.useMemo(()=>[...u.answers,...m.data?[m.data.lineage]:[]],[u.answers,m.data]),ce=u.answers.length>0,le=ce&&[...ee,g].some(e=>e.isLoading),ue=[`production`,...new Set([...v.starts].flatMap(e=>hr(v.nodes.get(e))||[]))];return{canvas:oe,notes:F,answers:se,depth:D,drawn:{depth:D?.shown,activeOnly:C.folded>0&&!e.inactive,skipUnseen:re>0,environments:C.foreign>0&&e.production?ue:void 0},indirect:_,faded:C.faded,probed:ie,drawing:T,loaded:ce,busy:le,error:u.error,retry:u.retry}}function fO(e,t,n=null){let{id:r,region:i,namespace:a,name:o,restricted:s}=t;return{id:r,kind:e,region:i,namespace:a,name:o,column:n,restricted:s}}function pO(e,t){for(let{nodes:n,edges:r}of t){for(let{node:t}of n){if(t.id===e&&t.__typename===`Column`)return fO(`COLUMN`,t,t.path);if(t.id===e)return fO(t.__typename===`Process`?`PROCESS`:`DATASTORE`,t);if(`dataStore`in t&&t.dataStore.id===e)return fO(`DATASTORE`,t.dataStore);let n=`columns`in t&&t.columns.nodes.find(t=>t.id===e);if(n)return fO(`COLUMN`,{...t,...n},n.path)}for(let{sources:t}of r)for(let{process:n}of t)if(n?.id===e)return fO(`PROCESS`,n)}}function mO({subject:{of:e,up:t,down:n},click:r}){let{data:i,error:a,refetch:o}=li(wn,{of:e}),s=i?.lineage.root,c=d.useMemo(()=>{if(!s)return;let e=s.__typename===`Column`?{of:s.dataStore.id,selected:s.id}:{of:s.id};return{...as,...e,up:t,down:n,columnUp:t,columnDown:n}},[s,t,n]);return c?g.jsx(hO,{start:c,click:r},[s?.id,t,n].join()):a?g.jsx(ps,{error:a,retry:()=>void o()}):g.jsx(fs,{})}function hO({start:e,click:t}){let[n,r]=d.useState(e),i=d.useCallback(t=>r(n=>os(n,t,e)),[e]),{canvas:a,notes:o,answers:s,drawing:c,loaded:l,busy:u,error:f,retry:p}=dO(n,i),m=a.actions,h=d.useMemo(()=>{let e=e=>{let n=pO(e,s);return!n||t(n)};return{...m,select:(t,n)=>e(n??t.id)&&m.select(t,n),showProcess:e,selectLine:(t,n)=>n.some(e=>e.kind===`GROUP`)?m.selectLine(t,n):e(t.process)}},[m,s,t]);if(f&&!l)return g.jsx(ps,{error:f,retry:p});let _=a.picture.cards.length===0;return g.jsxs(`div`,{className:`drawing`,ref:c,onKeyDown:t=>t.key===`Escape`&&i({selected:e.selected}),children:[l?_?g.jsx(`p`,{className:`empty`,children:R(`noFlows`)}):g.jsx(iT,{...a,actions:h}):g.jsx(fs,{}),g.jsx(ms,{notes:o,busy:u})]})}var gO=`
  .frame { display: flex; height: 100%; overflow: hidden; isolation: isolate; border-radius: inherit }
  .frame { background: var(--ground); color: var(--ink); font-family: ${rn} }
  .empty { max-height: 100%; overflow: auto; flex-wrap: nowrap; overflow-wrap: anywhere }
  .notes details div { max-height: 160px }`,_O=new CSSStyleSheet;_O.replaceSync([`
  :host { display: block; height: 400px }
  :host([hidden]) { display: none }
  .frame { all: initial; direction: ltr; visibility: inherit }`,`.react-flow{--xy-edge-stroke-default:#b1b1b7;--xy-edge-stroke-width-default:1;--xy-edge-stroke-selected-default:#555;--xy-connectionline-stroke-default:#b1b1b7;--xy-connectionline-stroke-width-default:1;--xy-attribution-background-color-default:#ffffff80;--xy-minimap-background-color-default:#fff;--xy-minimap-mask-background-color-default:#f0f0f099;--xy-minimap-mask-stroke-color-default:transparent;--xy-minimap-mask-stroke-width-default:1;--xy-minimap-node-background-color-default:#e2e2e2;--xy-minimap-node-stroke-color-default:transparent;--xy-minimap-node-stroke-width-default:2;--xy-background-color-default:transparent;--xy-background-pattern-dots-color-default:#91919a;--xy-background-pattern-lines-color-default:#eee;--xy-background-pattern-cross-color-default:#e2e2e2;background-color:var(--xy-background-color,var(--xy-background-color-default));--xy-node-border-default:1px solid #bbb;--xy-node-border-selected-default:1px solid #555;--xy-handle-background-color-default:#333;--xy-selection-background-color-default:#9696b41a;--xy-selection-border-default:1px dotted #9b9b9bcc;--xy-resize-background-color-default:#3367d9;direction:ltr}.react-flow.dark{--xy-edge-stroke-default:#3e3e3e;--xy-edge-stroke-width-default:1;--xy-edge-stroke-selected-default:#727272;--xy-connectionline-stroke-default:#b1b1b7;--xy-connectionline-stroke-width-default:1;--xy-attribution-background-color-default:#96969640;--xy-minimap-background-color-default:#141414;--xy-minimap-mask-background-color-default:#3c3c3c99;--xy-minimap-mask-stroke-color-default:transparent;--xy-minimap-mask-stroke-width-default:1;--xy-minimap-node-background-color-default:#2b2b2b;--xy-minimap-node-stroke-color-default:transparent;--xy-minimap-node-stroke-width-default:2;--xy-background-color-default:#141414;--xy-background-pattern-dots-color-default:#555;--xy-background-pattern-lines-color-default:#333;--xy-background-pattern-cross-color-default:#333;--xy-node-color-default:#f8f8f8}.react-flow__background{background-color:var(--xy-background-color-props,var(--xy-background-color,var(--xy-background-color-default)));pointer-events:none;z-index:-1}.react-flow__container{width:100%;height:100%;position:absolute;top:0;left:0}.react-flow__pane{z-index:1;touch-action:none}.react-flow__pane.draggable{cursor:grab}.react-flow__pane.dragging{cursor:grabbing}.react-flow__pane.selection{cursor:pointer}.react-flow__viewport{transform-origin:0 0;z-index:2;pointer-events:none}.react-flow__renderer{z-index:4}.react-flow__selection{z-index:6}.react-flow__nodesselection-rect:focus,.react-flow__nodesselection-rect:focus-visible{outline:none}.react-flow__edge-path{stroke:var(--xy-edge-stroke,var(--xy-edge-stroke-default));stroke-width:var(--xy-edge-stroke-width,var(--xy-edge-stroke-width-default));fill:none}.react-flow__connection-path{stroke:var(--xy-connectionline-stroke,var(--xy-connectionline-stroke-default));stroke-width:var(--xy-connectionline-stroke-width,var(--xy-connectionline-stroke-width-default));fill:none}.react-flow .react-flow__edges{position:absolute}.react-flow .react-flow__edges svg{pointer-events:none;position:absolute;overflow:visible}.react-flow__edge{pointer-events:visibleStroke}.react-flow__edge.selectable{cursor:pointer}.react-flow__edge.animated path{stroke-dasharray:5;animation:.5s linear infinite dashdraw}.react-flow__edge.animated path.react-flow__edge-interaction{stroke-dasharray:none;animation:none}.react-flow__edge.inactive{pointer-events:none}.react-flow__edge.selected,.react-flow__edge:focus,.react-flow__edge:focus-visible{outline:none}.react-flow__edge.selected .react-flow__edge-path,.react-flow__edge.selectable:focus .react-flow__edge-path,.react-flow__edge.selectable:focus-visible .react-flow__edge-path{stroke:var(--xy-edge-stroke-selected,var(--xy-edge-stroke-selected-default))}.react-flow__edge-textwrapper{pointer-events:all}.react-flow__edge .react-flow__edge-text{pointer-events:none;-webkit-user-select:none;user-select:none}.react-flow__arrowhead polyline{stroke:var(--xy-edge-stroke,var(--xy-edge-stroke-default))}.react-flow__arrowhead polyline.arrowclosed{fill:var(--xy-edge-stroke,var(--xy-edge-stroke-default))}.react-flow__connection{pointer-events:none}.react-flow__connection .animated{stroke-dasharray:5;animation:.5s linear infinite dashdraw}svg.react-flow__connectionline{z-index:1001;position:absolute;overflow:visible}.react-flow__nodes{pointer-events:none;transform-origin:0 0}.react-flow__node{-webkit-user-select:none;user-select:none;pointer-events:all;transform-origin:0 0;box-sizing:border-box;cursor:default;position:absolute}.react-flow__node.selectable{cursor:pointer}.react-flow__node.draggable{cursor:grab;pointer-events:all}.react-flow__node.draggable.dragging{cursor:grabbing}.react-flow__nodesselection{z-index:3;transform-origin:0 0;pointer-events:none}.react-flow__nodesselection-rect{pointer-events:all;cursor:grab;position:absolute}.react-flow__handle{pointer-events:none;background-color:var(--xy-handle-background-color,var(--xy-handle-background-color-default));min-width:5px;min-height:5px;position:absolute}.react-flow__handle.connectingfrom{pointer-events:all}.react-flow__handle.connectionindicator{pointer-events:all;cursor:crosshair}.react-flow__handle-bottom{top:auto;bottom:0;left:50%;transform:translate(-50%,50%)}.react-flow__handle-top{top:0;left:50%;transform:translate(-50%,-50%)}.react-flow__handle-left{top:50%;left:0;transform:translate(-50%,-50%)}.react-flow__handle-right{top:50%;right:0;transform:translate(50%,-50%)}.react-flow__edgeupdater{cursor:move;pointer-events:all}.react-flow__pane.selection .react-flow__panel{pointer-events:none}.react-flow__panel{z-index:5;margin:15px;position:absolute}.react-flow__panel.top{top:0}.react-flow__panel.bottom{bottom:0}.react-flow__panel.top.center,.react-flow__panel.bottom.center{left:50%;transform:translate(-15px)translate(-50%)}.react-flow__panel.left{left:0}.react-flow__panel.right{right:0}.react-flow__panel.left.center,.react-flow__panel.right.center{top:50%;transform:translateY(-15px)translateY(-50%)}.react-flow__attribution{background:var(--xy-attribution-background-color,var(--xy-attribution-background-color-default));margin:0;padding:2px 3px;font-size:10px}.react-flow__attribution a{color:#999;text-decoration:none}@keyframes dashdraw{0%{stroke-dashoffset:10px}}.react-flow__edgelabel-renderer{pointer-events:none;-webkit-user-select:none;user-select:none;width:100%;height:100%;position:absolute;top:0;left:0}.react-flow__viewport-portal{-webkit-user-select:none;user-select:none;width:100%;height:100%;position:absolute;top:0;left:0}.react-flow__minimap{background:var(--xy-minimap-background-color-props,var(--xy-minimap-background-color,var(--xy-minimap-background-color-default)))}.react-flow__minimap-svg{display:block}.react-flow__minimap-mask{fill:var(--xy-minimap-mask-background-color-props,var(--xy-minimap-mask-background-color,var(--xy-minimap-mask-background-color-default)));stroke:var(--xy-minimap-mask-stroke-color-props,var(--xy-minimap-mask-stroke-color,var(--xy-minimap-mask-stroke-color-default)));stroke-width:var(--xy-minimap-mask-stroke-width-props,var(--xy-minimap-mask-stroke-width,var(--xy-minimap-mask-stroke-width-default)))}.react-flow__minimap-node{fill:var(--xy-minimap-node-background-color-props,var(--xy-minimap-node-background-color,var(--xy-minimap-node-background-color-default)));stroke:var(--xy-minimap-node-stroke-color-props,var(--xy-minimap-node-stroke-color,var(--xy-minimap-node-stroke-color-default)));stroke-width:var(--xy-minimap-node-stroke-width-props,var(--xy-minimap-node-stroke-width,var(--xy-minimap-node-stroke-width-default)))}.react-flow__background-pattern.dots{fill:var(--xy-background-pattern-color-props,var(--xy-background-pattern-color,var(--xy-background-pattern-dots-color-default)))}.react-flow__background-pattern.lines{stroke:var(--xy-background-pattern-color-props,var(--xy-background-pattern-color,var(--xy-background-pattern-lines-color-default)))}.react-flow__background-pattern.cross{stroke:var(--xy-background-pattern-color-props,var(--xy-background-pattern-color,var(--xy-background-pattern-cross-color-default)))}.react-flow__controls{flex-direction:column;display:flex}.react-flow__controls.horizontal{flex-direction:row}.react-flow__controls-button{justify-content:center;align-items:center;width:26px;height:26px;padding:4px;display:flex}.react-flow__controls-button svg{fill:currentColor;width:100%;max-width:12px;max-height:12px}.react-flow__node-input,.react-flow__node-default,.react-flow__node-output,.react-flow__node-group{border:var(--xy-node-border,var(--xy-node-border-default));color:var(--xy-node-color,var(--xy-node-color-default))}.react-flow__node-input.selected,.react-flow__node-input:focus,.react-flow__node-input:focus-visible,.react-flow__node-default.selected,.react-flow__node-default:focus,.react-flow__node-default:focus-visible,.react-flow__node-output.selected,.react-flow__node-output:focus,.react-flow__node-output:focus-visible,.react-flow__node-group.selected,.react-flow__node-group:focus,.react-flow__node-group:focus-visible{border:var(--xy-node-border-selected,var(--xy-node-border-selected-default));outline:none}.react-flow__nodesselection-rect,.react-flow__selection{background:var(--xy-selection-background-color,var(--xy-selection-background-color-default));border:var(--xy-selection-border,var(--xy-selection-border-default))}.react-flow__resize-control{position:absolute}.react-flow__resize-control.left,.react-flow__resize-control.right{cursor:ew-resize}.react-flow__resize-control.top,.react-flow__resize-control.bottom{cursor:ns-resize}.react-flow__resize-control.top.left,.react-flow__resize-control.bottom.right{cursor:nwse-resize}.react-flow__resize-control.bottom.left,.react-flow__resize-control.top.right{cursor:nesw-resize}.react-flow__resize-control.handle{background-color:var(--xy-resize-background-color,var(--xy-resize-background-color-default));border:1px solid #fff;border-radius:1px;width:5px;height:5px;translate:-50% -50%}.react-flow__resize-control.handle.left{top:50%;left:0}.react-flow__resize-control.handle.right{top:50%;left:100%}.react-flow__resize-control.handle.top{top:0;left:50%}.react-flow__resize-control.handle.bottom{top:100%;left:50%}.react-flow__resize-control.handle.top.left,.react-flow__resize-control.handle.bottom.left{left:0}.react-flow__resize-control.handle.top.right,.react-flow__resize-control.handle.bottom.right{left:100%}.react-flow__resize-control.line{border-color:var(--xy-resize-background-color,var(--xy-resize-background-color-default));border-style:solid;border-width:0}.react-flow__resize-control.line.left,.react-flow__resize-control.line.right{width:1px;height:100%;top:0;transform:translate(-50%)}.react-flow__resize-control.line.left{border-left-width:1px;left:0}.react-flow__resize-control.line.right{border-right-width:1px;left:100%}.react-flow__resize-control.line.top,.react-flow__resize-control.line.bottom{width:100%;height:1px;left:0;transform:translateY(-50%)}.react-flow__resize-control.line.top{border-top-width:1px;top:0}.react-flow__resize-control.line.bottom{border-bottom-width:1px;top:100%}`.replaceAll(`--xy-`,`--headwater-xy-`),`.frame{--lightningcss-light:initial;--lightningcss-dark: ;color-scheme:light;--ground:#fff;--lane-a:#f8fafb;--lane-b:#f1f5f7;--card:#fff;--ink:#16202a;--quiet:#5c6b7a;--hair:#d9e0e6;--hover:#eef3f5;--accent:#0b6b63;--up:#13743a;--down:#b84a0c;--red:#c81e3a;--amber:#925400;--amber-ground:#fff5dc;--line-plain:#a9b6c2;--line-dim:#e3e8ec;--line-up:#3f9f63;--line-down:#df8040;--line-selected:#0b6b63;--added:#1d6fd1;--gone:#8d6bb8;--changed:#b0509a;--sensitive:#7436c9;font-variant-ligatures:no-contextual;accent-color:var(--accent);font:13px/1.5 Inter Variable,system-ui,sans-serif}.frame[data-theme=dark]{--lightningcss-light: ;--lightningcss-dark:initial;color-scheme:dark;--ground:#10161b;--lane-a:#141b21;--lane-b:#192128;--card:#1b242c;--ink:#e5ebf0;--quiet:#98a7b5;--hair:#2d3943;--hover:#26323c;--accent:#4fc3b5;--up:#6fd08f;--down:#f4a06a;--red:#ff7a8e;--amber:#f3c061;--amber-ground:#3a2e12;--line-plain:#51616f;--line-dim:#27323b;--line-up:#4cae70;--line-down:#d98a52;--line-selected:#4fc3b5;--added:#6aa9f4;--gone:#b99be0;--changed:#e08ccb;--sensitive:#c4a2ff}*{box-sizing:border-box}html,body,#page{height:100%;margin:0;overflow:hidden}body{background:var(--ground);color:var(--ink)}#page{flex-direction:column;display:flex}button,input,select{font:inherit;color:inherit}button{cursor:pointer;text-align:start;background:0 0;border:0;padding:0}button:disabled{opacity:.45;cursor:default}:focus-visible{outline:2px solid var(--accent);outline-offset:1px}h1,h2,h3,p,ul,ol,dl,dd{margin:0;padding:0}ul,ol{list-style:none}a{color:var(--accent)}.quiet,small{color:var(--quiet)}small{font-size:11px}time,.number,.hops,.grow{font-variant-numeric:tabular-nums}.space{flex:1}i.sensitive{background:var(--sensitive);border-radius:50%;flex:none;width:6px;height:6px}i.sensitive:is(.possible,.loads){border:1.5px solid var(--sensitive);background:0 0;width:7px;height:7px}.lock{color:var(--quiet);flex:none}.spin{animation:1s linear infinite spin}@keyframes spin{to{transform:rotate(1turn)}}@media (prefers-reduced-motion:reduce){*{transition:none!important;animation-duration:4s!important}}header{border-bottom:1px solid var(--hair);flex:none;align-items:center;gap:12px;height:48px;padding:0 16px;display:flex}header>button{color:var(--quiet);padding:4px;display:flex}header a{white-space:nowrap;text-decoration:none}header select{color:var(--quiet);background:0 0;border:0}header option{color:#16202a;background:#fff}.logo{color:var(--accent);align-items:center;gap:8px;font-size:15px;font-weight:650;display:flex}.search{flex:0 440px;align-items:center;min-width:0;display:flex;position:relative}.search>svg{color:var(--quiet);pointer-events:none;position:absolute;left:10px}.search input{border:1px solid var(--hair);background:var(--card);border-radius:6px;width:100%;height:32px;padding:0 10px 0 34px}.search input::placeholder{color:var(--quiet);opacity:1}.search input::-webkit-search-cancel-button{display:none}.search.large{flex:none;max-width:640px}.search.large input{border-radius:8px;height:44px;padding-left:42px;font-size:16px}.search.large>svg{left:14px}.results{z-index:20;background:var(--card);border:1px solid var(--hair);border-radius:8px;max-height:70vh;padding:4px;position:absolute;top:calc(100% + 4px);left:0;right:0;overflow:auto;box-shadow:0 8px 28px #0003}.results p:has(.link){background:var(--card);position:sticky;bottom:-4px}:is(.results,.changes,.matches,.owners-to-tell) .link{color:var(--accent)}.results p{padding:4px 8px;font-size:12px}.results li{cursor:pointer;border-radius:4px;flex-wrap:wrap;align-items:center;gap:0 8px;padding:5px 8px;display:flex}.results li>svg{color:var(--quiet);flex:none}.results li span{overflow-wrap:anywhere;max-width:calc(100% - 24px);font-weight:550}.results li small{text-overflow:ellipsis;white-space:nowrap;flex:90px;min-width:0;overflow:hidden}.results li .excerpt{flex:0 0 100%;padding-left:23px}header .results{min-width:min(640px,100vw - 20px)}.results li[aria-selected=true]{background:var(--hover)}mark{color:var(--accent);background:0 0;font-weight:700}main{flex:1;min-height:0;display:flex;overflow:hidden}.drawing{flex-direction:column;flex:1;min-width:0;display:flex;position:relative}.toolbar{border-bottom:1px solid var(--hair);flex-wrap:wrap;align-items:center;gap:8px;min-height:40px;padding:4px 12px;display:flex}.toolbar button,.action{border-radius:4px;align-items:center;gap:6px;min-height:26px;padding:0 8px;display:inline-flex}.toolbar button:hover:enabled,.zoom button:hover{background:var(--hover)}.toolbar button.on{color:var(--accent)}.hops{border:1px solid var(--hair);border-radius:6px;align-items:center;gap:2px;padding-left:8px;display:flex}.hops b{white-space:nowrap;text-align:center;min-width:16px}.hops.up>span,.hops.up b{color:var(--up)}.hops.down>span,.hops.down b{color:var(--down)}.hops button{padding:0 4px}.hops .all{color:var(--quiet)}.hops .indirect{color:var(--quiet);white-space:nowrap}.hops.down .indirect{color:var(--amber);background:var(--amber-ground)}.toggle{border:1px solid var(--hair);border-radius:6px;display:flex}.toggle svg{display:none}.toggle button{color:var(--quiet)}.toggle button[data-state=on]{color:var(--ink);background:var(--hover);font-weight:600}.popover{z-index:30;background:var(--card);border:1px solid var(--hair);border-radius:8px;flex-direction:column;gap:8px;padding:12px;display:flex;box-shadow:0 8px 28px #0003}.popover label{flex-direction:column;gap:4px;display:flex}.popover input[type=datetime-local]{border:1px solid var(--hair);background:var(--ground);border-radius:4px;height:28px;padding:0 6px}.popover button{color:var(--accent);align-self:start}.menu{gap:0;padding:4px}.menu>*{cursor:pointer;border-radius:4px;outline:0;padding:6px 12px}.menu>[data-highlighted]{background:var(--hover)}.check{align-items:center;gap:6px;flex-direction:row!important;display:flex!important}.canvas{flex:1;min-height:0;position:relative}.canvas .react-flow{background:var(--ground)}.react-flow__background{display:none}.lines{pointer-events:none;z-index:-1;width:100%;height:100%;font-family:inherit;position:absolute;inset:0}.react-flow__node{pointer-events:all!important}.waiting{display:flex;position:absolute;inset:0}.zoom{background:var(--card);border:1px solid var(--hair);z-index:5;border-radius:6px;display:flex;position:absolute;bottom:6px;right:12px}.zoom button{padding:7px;display:flex}.notes{z-index:5;flex-wrap:wrap;align-items:start;gap:4px;max-width:calc(100% - 124px);font-size:12px;display:flex;position:absolute;bottom:8px;left:12px}.notes li{background:var(--card);color:var(--quiet);border:1px solid var(--hair);border-radius:4px;align-items:center;gap:6px;padding:2px 8px;display:flex}.notes .gap,.notes .cut{color:var(--amber);background:var(--amber-ground);border-color:currentColor}.notes svg{flex:none}.notes li:has(details){white-space:normal;align-items:start;max-width:100%}.notes li:has(details) svg{margin-top:2px}.notes details{min-width:0}.notes details summary{cursor:pointer;color:inherit;font-weight:inherit}.notes details div{max-height:40vh;overflow:auto}.notes details p{margin:4px 0}.notes li>details:not([open])>summary{-webkit-line-clamp:1;-webkit-box-orient:vertical;display:-webkit-box;overflow:hidden}.notes summary:before{content:"▸ "}.notes [open]>summary:before{content:"▾ "}.notes summary{list-style:none}.notes .cause{border-top:1px solid color-mix(in srgb, currentColor 25%, transparent);margin-top:4px}.notes .cause summary{padding:3px 0}.notes .cause details p{margin-left:12px}.notes a{color:inherit;text-decoration:underline}.matches li button{align-items:center;gap:6px;min-height:26px;display:inline-flex}.text-link{color:var(--accent);white-space:nowrap;text-decoration:underline}.region-banner small{color:inherit}.region-banner p{color:var(--amber);background:var(--amber-ground);overflow-wrap:anywhere;padding:4px 16px}.region-banner p svg{vertical-align:-2px}.drawing>.notes>:is(.info,.key:not(:has([open]))){background:color-mix(in srgb, var(--ground) 85%, transparent);border-color:#0000;padding-inline:4px}.drawing>.notes>.info>button{-webkit-text-decoration-color:var(--line-plain);text-decoration-color:var(--line-plain)}.notes .legend:before{content:"● ";color:var(--sensitive)}.notes .added:before,.notes .changed:before,.notes .gone:before{content:"";border-top:2px solid var(--added);width:16px}.notes .gone:before{border-top:2px dashed var(--gone)}.notes .changed:before{border-color:var(--changed)}.notes button{text-decoration:underline}:is(.list,.pane,.results,.changes) .notes{overflow-wrap:anywhere;max-width:none;margin:4px 0;position:static}.changes .notes{padding:0 16px}.toolbar .chip{background:var(--accent);color:var(--ground);white-space:nowrap}.toolbar .chip:hover:enabled{background:var(--accent);text-decoration:underline}.empty{text-align:center;flex-wrap:wrap;justify-content:center;align-items:center;gap:10px;max-width:520px;margin:auto;padding:32px;display:flex}div.empty,form.empty{flex-direction:column}.empty button,.action{border:1px solid var(--hair);border-radius:6px;padding:4px 12px}.empty input{border:1px solid var(--hair);background:var(--card);border-radius:4px;height:28px}.side{width:var(--width);border-left:1px solid var(--hair);flex:none;max-width:calc(100vw - 360px);display:flex;position:relative}.side>[role=separator]{z-index:6;cursor:col-resize;touch-action:none;-webkit-user-select:none;user-select:none;outline-offset:-2px;width:8px;position:absolute;inset:0 auto 0 -4px}.side>[role=separator]:after{content:"";background:var(--line-plain);border-radius:3px;width:5px;height:32px;position:absolute;top:calc(50% - 16px);left:1px}.side>[role=separator]:is(:hover,:active):after{background:var(--accent)}.pane>*{flex:none}.pane{flex-direction:column;flex:1;align-items:stretch;gap:12px;min-width:0;padding:16px;display:flex;overflow:auto}.pane h1{overflow-wrap:anywhere;gap:8px;font-size:16px;line-height:22px;display:flex}.pane h1 svg{color:var(--quiet);flex:none;margin-top:2px}.pane h1 small{font-size:12px;font-weight:400;line-height:16px;display:block}.pane h1+.quiet{margin-top:-10px;padding-left:26px}.pane h2{margin-bottom:4px;font-size:12px;font-weight:600}.pane dl{grid-template-columns:auto minmax(0,1fr);gap:2px 12px;font-size:12px;display:grid}.pane dt{color:var(--quiet)}.pane dd{overflow-wrap:anywhere}.pane li button{overflow-wrap:anywhere;border-radius:3px;align-items:center;gap:6px;width:100%;padding:1px 4px;display:flex}.pane li button:hover{background:var(--hover)}.short{white-space:nowrap;text-overflow:ellipsis;flex:1;min-width:0;overflow:hidden}.pane li small{flex:none;margin-left:auto}button .short small{margin-left:6px}.pane .sources li{padding-bottom:6px}.pane .sources small{margin-left:4px}code{overflow-wrap:anywhere;font:12px/1.5 ui-monospace,SF Mono,Menlo,Consolas,monospace}.pane .sources code{margin-left:4px;display:block}.pane .sources .gone{color:var(--gone);text-decoration:line-through}.buttons{flex-wrap:wrap;gap:4px;display:flex}.buttons .action{overflow-wrap:anywhere;padding:0 8px;text-decoration:none;color:inherit!important}.buttons details[open]{width:100%}.pane{outline:0}.pane input.filter{border:1px solid var(--hair);background:var(--card);border-radius:4px;width:100%;height:26px;margin-bottom:4px;padding:0 8px}.if-dropped{font-weight:600;text-decoration:underline}.if-dropped.breaking{color:var(--red)}.own-formula{background:var(--lane-b);white-space:pre-line;margin-bottom:6px;padding:4px 8px;display:block}.line-link{white-space:nowrap;font-size:12px}.unseen{clip-path:inset(50%);width:1px;height:1px;position:absolute;overflow:hidden}.menu>[data-disabled]{opacity:.5;cursor:default}.links{gap:16px;display:flex}.pane .link{overflow-wrap:anywhere;color:var(--accent);align-self:start;align-items:center;gap:4px;display:inline-flex}.action{align-self:start}.action:hover{background:var(--hover)}.tags{flex-wrap:wrap;gap:4px;display:flex}.tags span{border:1px solid var(--hair);border-radius:10px;padding:0 8px;font-size:12px}.tags .red{color:var(--red);border-color:currentColor}.tags .violet{color:var(--sensitive);border-color:currentColor}.tags .possible{border-style:dashed}.tag-list{flex-direction:column;gap:8px;display:flex}.tag-list .tags{overflow-wrap:anywhere;align-items:baseline}.tag-list small{flex:180px}.tag-list ol{border-left:1px solid var(--hair);color:var(--accent);margin:4px 0 0 12px;padding-left:4px;font-size:12px}.tag-list svg{flex:none}.flags .notice+.notice{margin-top:4px}.pane section .empty{padding:12px}.warning{color:var(--amber)}.notice-mark{color:var(--amber);display:inline-flex}.notice{border-left:3px solid var(--amber);background:var(--amber-ground);white-space:pre-line;overflow-wrap:anywhere;padding:6px 10px}.notice small{color:var(--amber);display:block}.pane .dashboards li{align-items:center;display:flex}.pane .dashboards li svg{flex:none}.pane .dashboards li small{text-align:right;flex:0 auto}.pane .dashboards a{padding:5px;display:flex}.pane .usage .days{align-items:end;gap:2px;height:36px;margin-bottom:2px;display:flex}.pane .usage .days i{background:var(--accent);border-radius:1px;flex:1;min-height:2px}.pane .usage .days .unknown{background:var(--hair)}.pane .usage dl{margin-top:4px}.pane .task h2+dl{margin-bottom:8px}.pane .task li,.source-list li{overflow-wrap:anywhere}.pane .declarations li{overflow-wrap:anywhere;grid-template-columns:minmax(0,1fr) auto;column-gap:8px;padding-bottom:6px;display:grid}.pane .declarations li button{color:var(--accent);align-self:start;font-size:12px}.pane .declarations li small{grid-column:1/-1;margin:0}.pane .declarations li .choices{gap:8px;display:flex}.pane .declarations li.history span{text-decoration:line-through}.declarations form{border:1px solid var(--hair);border-radius:6px;flex-direction:column;gap:8px;padding:12px;display:flex}.declarations form label{flex-direction:column;gap:2px;font-size:12px;display:flex}.declarations form :is(input,select,textarea){width:100%;min-height:28px;font:inherit;color:inherit;border:1px solid var(--hair);background:var(--card);border-radius:4px;padding:4px 6px}.declarations form .links{align-items:center}.declarations form.empty{border:0}header>button.source-state{white-space:nowrap;border-radius:4px;align-items:center;gap:6px;padding:2px 8px}header>button.source-state.failing{color:var(--amber);background:var(--amber-ground);box-shadow:0 0 0 1px}.source-list{gap:12px;width:480px;max-width:calc(100vw - 16px);max-height:70vh;overflow:auto}.source-list h2{overflow-wrap:anywhere;font-size:13px}.source-list h2 small{font-weight:400}.source-list summary{cursor:pointer;color:var(--accent)}.source-list li{padding:2px 0;font-size:12px}.source-list .notice{margin:4px 0}.sql{border:1px solid var(--hair);border-radius:4px;max-height:340px;overflow:auto}.sql .cm-editor{font-size:12px}.sql .cm-editor.cm-focused{outline:2px solid var(--accent)}.sql :is(.cm-deletedChunk,.cm-changedLine) span{color:var(--ink)}.platform{flex-direction:column}.welcome{border-bottom:1px solid var(--hair);flex-direction:column;align-items:center;gap:10px;padding:16px 16px 12px;display:flex}.welcome .search{width:100%}.regions{color:var(--quiet);flex-wrap:wrap;gap:12px;margin-left:12px;display:flex}.regions li:before{content:"";background:var(--line-up);border-radius:50%;width:7px;height:7px;margin-right:6px;display:inline-block}.regions .gap{color:var(--amber)}.regions .gap:before{background:var(--amber)}.first-steps{flex-direction:column;gap:16px;width:min(680px,100%);margin:auto;padding:24px 16px;display:flex;overflow:auto}.first-steps h1{font-size:18px}.command{border:1px solid var(--hair);background:var(--lane-a);border-radius:6px;align-items:center;gap:12px;margin-top:4px;padding:8px 12px;display:flex}.command code{flex:1;font-size:13px}.command button{color:var(--accent);white-space:nowrap;align-items:center;gap:6px;display:flex}.platform .columns{flex:1;min-height:0;display:flex}.changes{border-left:1px solid var(--hair);flex:none;width:320px;padding:12px 0 16px;overflow:auto}.changes h2{padding:0 16px;font-size:13px;font-weight:650}.changes h3{color:var(--quiet);margin:12px 0 4px;padding:0 16px;font-size:12px;font-weight:400}.changes li>button:first-child{grid-template-columns:40px 14px minmax(0,1fr) auto;align-items:center;gap:8px;width:100%;padding:3px 16px;display:grid}.changes button:hover{background:var(--hover)}.changes time,.changes svg{color:var(--quiet)}.changes small{font-weight:400}.changes .together{min-height:24px;margin-left:86px;font-size:12px;text-decoration:underline}.changes .cosmetic{margin-left:86px;font-size:12px;display:block}.changes>p .link{text-decoration:underline;display:inline}.changes span{font-weight:550}.changes em{color:var(--changed);font-size:11px;font-style:normal}.changes em.added{color:var(--added)}.changes em.deleted{color:var(--gone)}.changes>p{padding:4px 16px}.changes .overview{margin-bottom:16px}.changes .overview .description{padding:4px 16px}.list{flex-direction:column;gap:12px;padding:0 16px 32px;overflow:auto}.list .toolbar{background:var(--ground);z-index:2;margin:0 -16px;position:sticky;top:0}.list h1{overflow-wrap:anywhere;margin-top:8px;font-size:18px}.list h1 span{margin-left:4px;font-weight:400}.list>*{flex:none}table{border-collapse:collapse;table-layout:fixed;width:100%;max-width:1100px}th:nth-child(2){width:14%}th:nth-child(3){width:36%}th:nth-child(4){width:72px}caption{text-align:start;padding:12px 0 4px;font-weight:650}th{text-align:start;color:var(--quiet);font-size:12px;font-weight:400}th,td{border-bottom:1px solid var(--hair);overflow-wrap:anywhere;padding:4px 12px 4px 0}td button{align-items:center;gap:6px;font-weight:550;display:inline-flex}td button:hover{color:var(--accent)}.number{text-align:end}:is(.affected,.reports) .fields{flex-wrap:wrap;gap:8px 16px;display:flex}:is(.affected,.reports) .fields label{align-items:center;gap:6px;display:flex}:is(.affected,.reports) .fields :is(select,input:not([type=checkbox])){height:28px;font:inherit;color:inherit;background:var(--card);border:1px solid var(--hair);border-radius:4px;padding:0 6px}:is(.affected,.reports) .fields input:not([type]){width:min(290px,55vw)}.affected table{max-width:none}.affected td{vertical-align:top}.affected td svg{flex:none}.affected td button{text-align:start}.affected h2{margin:12px 0 4px;font-size:13px}.backfill summary{cursor:pointer;font-weight:650}.backfill .fields{margin:8px 0}.backfill th:nth-child(2){width:20%}@media (width<=760px){.affected .number:not(.backfill *){display:none}header{gap:8px;padding:0 10px}header .quiet,.hint,.source-state span{display:none}.lineage,.platform .columns{flex-direction:column}.changes{border-left:0;border-top:1px solid var(--hair);width:auto;height:34%}.side{border-left:0;border-top:1px solid var(--hair);width:auto;max-width:none;height:42%}.side>[role=separator],.toggle span,.hops>span,.hops .all{display:none}.hops{padding-left:0}.hops button{padding:0 8px}.toolbar{gap:4px;padding:4px 8px}.zoom button:not(:last-child){display:none}.logo{gap:0;font-size:0}.toggle svg{display:block}table.stacking thead{display:none}table.stacking tr,table.stacking td{display:block}table.stacking td{border:0;padding:1px 0!important}table.stacking tr{border-bottom:1px solid var(--hair);padding:6px 0}header{flex-wrap:wrap;height:auto;padding-block:6px}header .search{flex:1 0 100%;order:1}}.declarations>.choices{justify-items:start;gap:8px;display:grid}.destinations{display:contents}.destinations summary{cursor:pointer;color:var(--quiet);padding:3px 0}`,`.card{background:var(--card);border:1px solid var(--line-plain);cursor:default;border-radius:5px;height:100%;font-size:12px;position:relative}.card small{font-size:12px}.card.selected{border-color:var(--accent);box-shadow:0 0 0 1px var(--accent)}.card.up{border-color:var(--line-up)}.card.down{border-color:var(--line-down)}.card.restricted,.card.dim{background:var(--lane-b)}.card:is(.restricted,.dim) .name,.lock+span{color:var(--quiet)}.card.added{border-color:var(--added);box-shadow:0 0 0 1px var(--added)}.card.gone{border-color:var(--gone);border-style:dashed}.card .head{grid-template-columns:15px minmax(0,1fr) auto;align-content:center;align-items:start;width:100%;padding:0 8px 0 12px;line-height:16px;display:grid}.card .head>svg:first-child{color:var(--quiet)}.card .head :is(.name,.quiet){white-space:pre;margin-left:6px}.card .name{align-items:baseline;font-size:13px;font-weight:650;display:flex}.card .near span{display:block}.card .name small{font-weight:400;line-height:1}.card .head .quiet{text-overflow:ellipsis;grid-area:2/2/3/4;overflow:hidden}.card .qualifier{color:var(--ink)}.card .marks{grid-area:1/3;align-items:center;gap:8px;height:16px;display:flex}.card .head:hover :is(.name,.distant),.card[data-kind=GROUP] .head>svg:first-child{color:var(--accent)}.card ul{border-top:1px solid var(--hair);padding:2px 0}.card li button{white-space:nowrap;align-items:center;gap:6px;width:100%;height:20px;padding:0 8px 0 12px;display:flex}.card li small{margin-left:auto}.card li button:hover,.card li .lit{background:var(--hover)}.card li .lit{font-weight:600}.card li .added{color:var(--added)}.card li .gone{color:var(--gone);text-decoration:line-through}.card li .changed,.card li .changed small{color:var(--changed)}.card li .more{color:var(--quiet)}.card li .copies{color:var(--accent)}.card:has(.copies):before{content:"";z-index:-1;border:inherit;border-radius:inherit;background:inherit;position:absolute;inset:4px -5px -5px 4px}.card .gear,.card .grow{background:var(--card);border:1px solid var(--hair);color:var(--quiet);place-items:center;display:grid;position:absolute}.card .gear{border-radius:50%;width:20px;height:20px;top:11px;left:-11px}.card .gear:hover,.card .grow:hover{color:var(--ground);background:var(--accent);border-color:var(--accent)}.card .grow{z-index:1;border-radius:9px;height:18px;padding:0 5px;line-height:16px;top:32px}.card .before{color:var(--up);right:calc(100% - 8px)}.card .after{color:var(--down);left:calc(100% - 8px)}.card .distant,.far .gear{display:none}.far .head:has(.distant)>:not(.distant){display:none}.far .card .head:has(.distant){padding:0 8px;display:block}.far .card .distant{white-space:pre;font-size:21px;font-weight:650;display:block}.far .card .grow{border-radius:14px;height:28px;padding:0 8px;font-size:18px}.outside{z-index:5;background:var(--accent);color:var(--ground);box-shadow:0 0 0 2px var(--ground);border-radius:12px;align-items:center;gap:4px;padding:2px 10px;font-size:12px;display:flex;position:absolute}.outside:is(.left,.right){top:50%}.outside.left{left:6px}.outside.right{right:6px}.outside.top{top:6px;right:12px}.outside.bottom{bottom:44px;right:12px}.card.faded:not(.selected){background:var(--lane-b);border:1px dashed var(--line-plain);box-shadow:none}.card.faded:not(.selected) .name,.card.faded:not(.selected) .head>svg,.card.faded:not(.selected) li button{color:var(--quiet)}.card .filter{white-space:nowrap;align-items:center;gap:6px;height:20px;padding:0 8px;display:flex}.card .filter input{background:var(--lane-b);border:0;border-radius:3px;flex:1;min-width:0;height:18px;padding:0 4px}.card ul.scrolling{scrollbar-width:thin;border:0;padding:0;overflow:hidden auto}.card ul.scrolling button{outline-offset:-2px}.card.possible{border-style:dashed}`,`:root{--red-ground:#fdf0f2}:root[data-theme=dark]{--red-ground:#36202a}.bad,.problem-mark{color:var(--red)}.problem-mark{background:var(--card);border-radius:50%;padding:1px;display:flex;position:absolute;top:-9px;right:-7px}.card:has(.problem-mark){background:var(--red-ground);box-shadow:inset 3px 0 var(--red)}.card:has(.problem-mark) li .lit{background:0 0}.problem{border-left:3px solid var(--red);background:var(--red-ground);overflow-wrap:anywhere;padding:6px 10px}.welcome .problem{max-width:1000px}.welcome .problem span{display:block}.why,.settings form{gap:6px;display:flex}.why{flex-direction:column}.why .problem b{display:block}.why .link[aria-pressed=true]{font-weight:650}.pane .why li{overflow-wrap:anywhere;margin-bottom:8px}.pane .why li button{padding:0;font-weight:600}.why details li,.why .quiet,.runs{font-size:12px}.why summary,.settings summary{cursor:pointer;color:var(--accent)}.runs li{white-space:nowrap;gap:10px;display:flex}.runs li:has(.run-lineage){flex-wrap:wrap;row-gap:2px}.runs li>button{width:auto;font:inherit;color:var(--accent);padding:0}.run-lineage{border-left:2px solid var(--accent);white-space:normal;overflow-wrap:anywhere;flex-basis:100%;min-width:0;margin-bottom:6px;padding-left:8px}.runs .run-lineage dl{margin:0;display:block}.runs .run-lineage .notes li{white-space:normal}.run-lineage dt{margin-top:4px;font-weight:600}.run-lineage dd{margin:0}.run-lineage dd div div{margin-left:12px}.runs li span{text-overflow:ellipsis;overflow:hidden}.settings form{flex-wrap:wrap;align-items:center;margin-top:6px}.settings>.fields input{border:1px solid var(--hair);background:var(--card);border-radius:4px;height:28px;padding:0 6px}.settings form :is(select,input:not([type=checkbox])){border:1px solid var(--hair);background:var(--card);border-radius:4px;max-width:140px;height:28px;padding:0 6px}.settings>.fields{margin:8px 0}.settings .rule{justify-content:space-between;gap:8px;display:flex}.pane .settings .rule button{white-space:nowrap;width:auto}.deadlines>*{max-width:1100px}.deadlines section{flex-direction:column;gap:12px;display:flex}.deadlines h2{font-size:15px}.deadlines .link{color:var(--accent)}.deadlines .states{max-height:36vh;overflow:auto}.deadlines .states button{overflow-wrap:anywhere;border-radius:4px;grid-template-columns:72px 24px minmax(0,1fr);gap:8px;width:100%;padding:6px 8px;display:grid}.deadlines .states button:is(:hover,[aria-pressed=true]){background:var(--hover)}.state.safe{color:var(--up)}.state:is(.at_risk,.missed){color:var(--red)}.deadlines :is(th,td){vertical-align:top;display:table-cell}.deadlines th:nth-child(2){width:45%}.deadlines th:nth-child(3){width:30%}.timeline{--names:min(300px, 45%)}.timeline .axis{height:22px;margin-left:var(--names);color:var(--quiet);font-size:11px;position:relative}.timeline .axis span{position:absolute;transform:translate(-50%)}.timeline .axis .due{color:var(--red);font-weight:650}.timeline li{grid-template-columns:var(--names) minmax(0, 1fr);border-top:1px solid var(--hair);overflow-wrap:anywhere;display:grid}.timeline li>:first-child{padding:4px 8px 4px 0}.timeline li button{font-weight:550;display:block}.timeline .track{position:relative}.timeline .track i{position:absolute}.timeline .bar{border:1px dashed var(--quiet);border-radius:3px;min-width:3px;height:14px;top:calc(50% - 7px)}.timeline .bar.done{background:var(--line-up);border:0}.timeline .bar.running{background:var(--added);border:0}.timeline .bar:is(.failed,.stale){border-color:var(--red);background:var(--red-ground)}.timeline .latest{background:var(--ink);width:8px;height:8px;margin-left:-4px;top:calc(50% - 4px);transform:rotate(45deg)}.timeline .track :is(.due,.now){border-left:2px solid var(--red);top:0;bottom:-1px}.timeline .track .now{border-left:1px dotted var(--ink)}.timeline p{margin-top:6px;font-size:12px}@media (width<=760px){.timeline .axis span:not(.due){display:none}}.dependents{flex-wrap:wrap;gap:0 10px;display:flex}.dependents a{text-decoration:underline}.settings h2{margin-top:12px;font-size:15px}`,gO].join(`
`));var vO=import.meta.url.replace(/(\/assets)?\/[^/?#]*([?#].*)?$/,``),yO=matchMedia(`(prefers-color-scheme: dark)`),bO=class extends HTMLElement{static observedAttributes=Cs;static{for(let e of Cs)Object.defineProperty(this.prototype,e,{get(){return this.getAttribute(e)},set(t){t==null?this.removeAttribute(e):this.setAttribute(e,String(t))}})}#e=document.createElement(`div`);#t;#n;#r;#i=0;#a=!1;constructor(){super();let e=this.attachShadow({mode:`open`});e.adoptedStyleSheets=[_O],e.append(Object.assign(this.#e,{className:`frame`,lang:cn}))}get token(){return this.#n}set token(e){e!==this.#n&&(this.#n=e,this.#l(),this.#o())}connectedCallback(){for(let e of[...Cs,`token`].filter(e=>Object.hasOwn(this,e))){let t=Reflect.get(this,e);Reflect.deleteProperty(this,e),Reflect.set(this,e,t)}yO.addEventListener(`change`,this.#o),this.#o()}disconnectedCallback(){yO.removeEventListener(`change`,this.#o),this.#o()}attributeChangedCallback(e,t,n){t!==n&&(e===`server`&&this.#l(),this.#o())}#o=()=>{this.#a||queueMicrotask(()=>this.#u()),this.#a=!0};#s=e=>this.dispatchEvent(new CustomEvent(`headwater-click`,{detail:e,bubbles:!0,composed:!0,cancelable:!0}));#c(e){let t=this.#n,n={url:`${e.replace(/\/$/,``)}/graphql`,headers:async()=>{let e=typeof t==`function`?await t():t;return e?{Authorization:`Bearer ${e}`}:{}},offline:R(`unreachable`,e,location.origin)};return{number:++this.#i,connection:n,queries:si()}}#l(){this.#r?.queries.clear(),this.#r=void 0}#u(){if(this.#a=!1,!this.isConnected)return this.#t?.unmount(),this.#t=void 0,this.#l();let e=Object.fromEntries(Cs.map(e=>[e,this.getAttribute(e)??``])),t=e.theme.toLowerCase();this.#e.dataset.theme=t===`dark`||t===`auto`&&yO.matches?`dark`:`light`;let n=Ts(e);if(this.#t??=nn.createRoot(this.#e),n instanceof Error)return this.#t.render(g.jsx(ps,{error:n}));this.#r??=this.#c(e.server||vO),this.#t.render(g.jsx(y,{client:this.#r.queries,children:g.jsx(ri,{value:this.#r.connection,children:g.jsx(gs,{resetOn:n,children:g.jsx(vs,{children:g.jsx(mO,{subject:n,click:this.#s})})})})},this.#r.number))}};customElements.get(`headwater-lineage`)||customElements.define(`headwater-lineage`,bO);